#include "sim/check/import/foreign.h"

#include "sim/base/error.h"

namespace ordain::check {
namespace {

struct Foreign {
  const char* fields[2];  // that such a map has
  const char* what;
  const char* remedy;
};

constexpr const char* kPorcupine =
    "an operation in the format of Porcupine and etcd's robustness tests, which is not supported: "
    "the meaning of its input and output depends on the model";
constexpr const char* kWriteEvents =
    "write two events for each operation, with all clients in one file: {\"process\": 1, \"type\": "
    "\"invoke\", \"f\": \"write\", \"key\": \"k\", \"value\": 3, \"time\": CALL}, and the same "
    "with \"type\": \"ok\" and \"time\": RETURN; the events are sorted by time";

constexpr Foreign kForeign[] = {
    {{"Call", "Return"}, kPorcupine, kWriteEvents},
    {{"call", "return"}, kPorcupine, kWriteEvents},
    {{"Input", "Output"}, kPorcupine, kWriteEvents},
    {{"input", "output"}, kPorcupine, kWriteEvents},
    {{"Request", "Responses"},
     "a watch of etcd's robustness tests, not an operation",
     "a history of reads and writes"},
    {{"valid?", "valid?"}, "the results of a check", "check the history.edn beside it"},
    {{"start-time", "nodes"}, "a test's description", "check the history.edn beside it"},
};

// Jepsen's kafka workload has consumer groups and transactions, which Maelstrom's lacks.
bool needs_jepsens_kafka(const Operation& op) {
  bool kafka = op.f == "subscribe";
  if (op.f == "txn")
    for (const Value& part : op.argument.items()) {
      const std::string_view f = part.items().empty() ? "" : part.items().front().text();
      kafka |= f == "send" || f == "poll";
    }
  return kafka;
}

}  // namespace

void refuse_unsupported_workload(const History& history) {
  for (const Operation& op : history.operations)
    if (needs_jepsens_kafka(op))
      throw InputError(
          history.source,
          problem_at_line(
              op.line,
              "\"" + op.f + "\" is an operation of Jepsen's kafka workload, which is not supported",
              "", "use the checker that Jepsen has for it"));
}

void refuse_foreign_map(const Value& map, const std::string& source, uint32_t line) {
  for (const Foreign& foreign : kForeign)
    if (map.field(foreign.fields[0]) != nullptr && map.field(foreign.fields[1]) != nullptr)
      throw InputError(source, problem_at_line(line, foreign.what, "", foreign.remedy));
}

}  // namespace ordain::check
