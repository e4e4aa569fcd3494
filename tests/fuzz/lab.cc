// A lab.json is refused, or each of its tests has a scenario. Nothing is graded.
#include "tools/programs/grader/lab/lab.h"

#include <cstdlib>

#include "protocols/builtin.h"
#include "tests/support/process.h"
#include "tools/files/warnings.h"

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  using namespace ordain;
  static const test::TemporaryFolder folder;
  folder.file("raft.json", R"({"name": "x", "protocol": "raft", "nodes": 3})");
  folder.file("program.json",
              R"({"name": "x", "protocol": "maelstrom", "nodes": 3, "clients": {"count": 1}})");
  try {
    const grader::Lab lab =
        grader::read_lab(folder.file("lab.json", std::string(data, data + size)),
                         builtin_registry(), ignore_warning);
    for (const grader::LabTest& each : lab.tests) {
      if (each.scenario.protocol.empty() || each.points < 0) std::abort();
    }
  } catch (const InputError&) {
    return 0;
  }
  return 0;
}
