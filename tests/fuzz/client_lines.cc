// Each line of a cluster's client is refused or becomes an operation, and the operations get a
// verdict. The first line names the model.
#include "protocols/cluster/judge_history.h"
#include "protocols/cluster/operation_reader.h"
#include "sim/core/node_error.h"
#include "tests/fuzz/lines.h"

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  using namespace ordain;
  constexpr size_t kMostRecords = 16;  // a checker may take exponential time
  const std::vector<std::string> lines = test::input_lines(data, size);
  cluster::OperationReader reader;
  std::vector<OpRecord> history;
  for (size_t i = 1; i < lines.size() && history.size() < kMostRecords; ++i) {
    if (lines[i].find_first_not_of(" \t") == std::string::npos) continue;  // as the client does
    try {
      history.push_back({reader.read(lines[i]), NodeId(1), Time{static_cast<int64_t>(i)}, i});
    } catch (const NodeError&) {
      continue;
    }
  }
  Report report;
  cluster::judge_history(history, {.model = lines[0]}, 1, report);
  return 0;
}
