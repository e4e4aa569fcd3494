// The rules for the histories that the clients of a cluster file print.
#include <algorithm>

#include "sim/base/text.h"
#include "sim/check/named_call.h"
#include "sim/check/verdict/history_rules.h"

namespace ordain::check::verdict {
namespace {

constexpr size_t kLongestExplanationLine = 400, kMostTimedOperations = 4;

std::string invocation_text(const Operation& op, const Value& error = {}) {
  return call_text({op.f, op.key, op.argument, error, op.is_final}, false);
}

// Shortens each line, since a set's read may have thousands of elements.
std::string readable_explanation(std::string_view text) {
  std::vector<std::string> lines;
  while (!text.empty()) {
    const std::string_view line = text.substr(0, text.find('\n'));
    text.remove_prefix(std::min(text.size(), line.size() + 1));
    const size_t half = kLongestExplanationLine / 2;
    const size_t rest = line.size() > 2 * half ? line.find(' ', line.size() - half) : line.npos;
    lines.push_back(rest == line.npos
                        ? shortened(std::string(line), 2 * half)
                        : shortened(std::string(line), half).append(line.substr(rest)));
  }
  return join(lines, "\n");
}

}  // namespace

Ruling cluster_progress(const History& history) {
  if (history.operations.empty()) {
    return Ruling::too_few_results("no client has printed an operation; flush each line");
  }
  uint64_t succeeded = 0, instant = 0;
  for (const Operation& op : history.operations) {
    if (op.outcome != Outcome::Ok) continue;
    ++succeeded;
    instant += op.invoke_time == op.complete_time ? 1 : 0;
  }
  if (succeeded == 0) {
    if (history.errors.empty()) return Ruling::too_few_results("no operation succeeded");
    const auto& [last, error] = *history.errors.rbegin();
    return Ruling::too_few_results("no operation succeeded; the last error was " +
                                   invocation_text(history.operations[last], error));
  }
  if (instant * 2 <= succeeded) return {};
  return Ruling::too_few_results(
      std::to_string(instant) + " of " + std::to_string(succeeded) +
      " successful operations took no time, so their lines were printed late; a client must "
      "flush each invocation before it sends the request");
}

Ruling cluster_consistency(const Judgement& judged) {
  if (judged.answer == Answer::Holds) return {};
  const std::vector<Anomaly>& all = judged.anomalies;
  if (judged.answer == Answer::Unknown) {
    const auto why = std::find_if(all.begin(), all.end(),
                                  [](const Anomaly& one) { return one.name == "undecided"; });
    return Ruling::undecided(why == all.end() ? "the search budget ran out"
                                              : readable_explanation(why->explanation));
  }
  if (all.empty()) return Ruling::violation({}, judged.verdict, "the history fails the check");
  const Anomaly& anomaly = all.front();
  Ruling out = Ruling::violation({}, anomaly.name,
                                 anomaly.name + ": " + readable_explanation(anomaly.explanation));
  if (judged.explanation && judged.explanation->proof)
    out.related = judged.explanation->proof->witnesses;
  std::vector<std::string> times;
  for (const uint32_t index : anomaly.cycle) {
    if (index >= judged.history.operations.size()) continue;
    out.operations.push_back(index);
    const Operation& op = judged.history.operations[index];
    if (anomaly.cycle.size() > kMostTimedOperations || op.invoke_time < 0 || op.complete_time < 0)
      continue;
    times.push_back(judged.history.client(op.process) + "'s " + invocation_text(op) + " ran from " +
                    format_seconds(op.invoke_time) + " to " + format_seconds(op.complete_time));
  }
  if (!times.empty()) out.reason += "\n(" + join(times, ";\n") + ")";
  return out;
}

}  // namespace ordain::check::verdict
