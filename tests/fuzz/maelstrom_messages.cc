// A Maelstrom node's standard output reaches the router, the services, a client and the checkers.
// The first line names the workload, and the node prints one further line for each message. In it,
// % stands for that message's type, @ for its msg_id, and $ for the field that its type names.
#include <algorithm>

#include "protocols/maelstrom/config.h"
#include "tests/fuzz/fake_node.h"
#include "tests/fuzz/lines.h"

namespace {

using namespace ordain;

std::string filled_in(const std::string& line, const maelstrom::Message& request) {
  constexpr size_t kLongest = 100'000;  // a message to the node itself can grow in each round
  std::string out;
  for (const char c : line) {
    if (out.size() > kLongest) break;
    if (c == '@' || c == '$') {
      out += write_value_inline(
          maelstrom::member(request.body(), c == '@' ? "msg_id" : request.type()));
    } else {
      out += c == '%' ? request.type() : std::string(1, c);
    }
  }
  return out + '\n';
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  const std::vector<std::string> lines = test::input_lines(data, size);
  const auto& names = maelstrom::kWorkloadNames;
  if (std::find(names.begin(), names.end(), lines[0]) == names.end()) return 0;
  const std::string scenario = R"({"name": "x", "protocol": "maelstrom", "nodes": 1,
      "duration": "2s", "limits": {"events": 2000},
      "clients": {"count": 1, "operations": 8, "workload": ")" +
                               lines[0] + "\"}}";
  test::run_fake_nodes(scenario, [&lines, next = size_t{1}](const maelstrom::Message& message,
                                                            ProgramOutput& out) mutable {
    if (message.src() == "c0" || next == lines.size()) return;
    out.pieces[0].text = filled_in(lines[next++], message);
  });
  return 0;
}
