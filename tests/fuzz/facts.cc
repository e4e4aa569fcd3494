// The facts that three Maelstrom nodes report reach their reader and the Raft and 2PC properties.
// A line's first byte selects the node, and the rest is the fact. The nodes pass on a message with
// the next line's number, and n0 begins again after a restart.
#include "protocols/maelstrom/fact_reader.h"
#include "tests/fuzz/fake_node.h"
#include "tests/fuzz/lines.h"

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  using namespace ordain;
  std::vector<std::string> lines = test::input_lines(data, size);
  std::erase(lines, "");
  const std::string scenario = R"({"name": "x", "protocol": "maelstrom", "nodes": 3,
      "duration": "1s", "limits": {"events": 2000}, "clients": {"count": 0},
      "network": {"delay": "1ms"}, "faults": [{"at": "500ms", "crash": "n0", "for": "1ms"}],
      "config": {"reports": ")" +
                               std::string(size % 2 == 0 ? "raft" : "commit") + "\"}}";
  test::run_fake_nodes(scenario, [&](const maelstrom::Message& message, ProgramOutput& out) {
    if (message.src() == "c0" && message.dest() != "n0") return;
    for (int64_t at = maelstrom::integer_of(message.body()).value_or(0); at < std::ssize(lines);
         ++at) {
      const std::string node = "n" + std::to_string(static_cast<uint8_t>(lines[at][0]) % 3);
      if (node != message.dest()) {
        out.pieces[0].text +=
            maelstrom::Message(message.dest(), node, Value::number(at)).line() + '\n';
        return;
      }
      out.log += std::string(maelstrom::kFactPrefix) + lines[at].substr(1) + '\n';
    }
  });
  return 0;
}
