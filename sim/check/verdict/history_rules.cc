#include "sim/check/verdict/history_rules.h"

#include <algorithm>
#include <map>

#include "sim/base/text.h"
#include "sim/check/conclusion/successes.h"
#include "sim/check/declared_model.h"
#include "sim/check/named_call.h"
#include "sim/check/verdict/check_isolation.h"
#include "sim/check/verdict/claims.h"

namespace ordain::check::verdict {
namespace {

using objections::error_clause, objections::has_final_read, objections::is_closing;

constexpr const char* kNoFinalReads =
    "the run ended before the final reads, which follow 10s after healing";

std::string quoted_value(const Value& value) { return shortened(value.json(), 60); }

std::string end_time(const Operation& op) {
  return format_seconds(std::max({op.invoke_time, op.complete_time, int64_t{0}}));
}

std::string duplicate_id_reason(const History& history, const Anomaly& found) {
  const std::vector<Operation>& all = history.operations;
  uint32_t first = found.cycle.front(), second = found.cycle.back();
  if (all[second].complete < all[first].complete) std::swap(first, second);
  return history.server(second) + " generated the id " + quoted_value(all[second].result) +
         ", which " + history.server(first) + " had generated at " + end_time(all[first]);
}

std::string set_reason(const History& history, const Anomaly& found) {
  const std::string server = history.server(found.cycle.back());
  const std::string element = quoted_value(found.element);
  if (found.name != "lost") {
    return server + "'s read contains " + element +
           (found.name == "duplicate" ? " more often than it was added\nOrdain is stricter here: "
                                        "Maelstrom accepts repeated elements."
                                      : ", which had not been added");
  }
  const Operation& witness = history.operations[found.cycle.front()];
  return server + "'s final read lacks " + element + ", which " +
         history.server(found.cycle.front()) +
         (witness.f == "read" ? " returned at " : " acknowledged at ") + end_time(witness);
}

std::string counter_reason(const History& history, uint32_t read) {
  uint64_t sum = 0, indeterminate = 0;
  for (const Operation& op : history.operations) {
    if (op.f != "add") continue;
    if (op.outcome == Outcome::Ok) sum += static_cast<uint64_t>(op.argument.number());
    if (op.outcome == Outcome::Indeterminate) ++indeterminate;
  }
  std::string reason =
      history.server(read) + "'s final read returned " + history.operations[read].result.edn() +
      ", but the acknowledged adds sum to " + std::to_string(static_cast<int64_t>(sum));
  if (indeterminate == 0) return reason;
  return reason + ", and no subset of the indeterminate adds (" + std::to_string(indeterminate) +
         ") explains the difference";
}

Ruling workload_violation(const Judgement& judged, const TestPlan& plan) {
  if (judged.anomalies.empty()) return Ruling::violation({}, "", judged.verdict);
  const History& history = judged.history;
  const Anomaly& found = judged.anomalies.front();
  const bool is_set = judged.state_model == Model::Set;
  const bool is_counter = judged.state_model == Model::Counter;
  // The checkers take the last reads for final ones if none is marked, and those may be stale.
  if ((is_counter || (is_set && found.name == "lost")) && !has_final_read(history, plan)) {
    return Ruling::too_few_results(kNoFinalReads);
  }
  Ruling out =
      Ruling::violation(found.cycle, is_set || plan.workload == "kafka" ? found.name : "",
                        is_set       ? set_reason(history, found)
                        : is_counter ? counter_reason(history, found.cycle.back())
                        : plan.workload == "unique-ids" ? duplicate_id_reason(history, found)
                                                        : found.explanation);
  out.claim = claim_of(judged, out.related);
  out.is_too_high = is_counter_too_high(judged);
  if (out.claim.lost > 1) {
    out.reason += "; it lacks " + std::to_string(out.claim.lost) + " acknowledged elements in all";
  }
  return out;
}

// Returns a further line for an anomaly that Maelstrom allows in all of the plan's models.
std::string stricter_than_maelstrom(isolation::Anomaly anomaly, const TestPlan& plan) {
  const bool is_internal = anomaly == isolation::Anomaly::Internal;
  if (!is_internal && anomaly != isolation::Anomaly::Garbage) return "";
  for (const std::string& model : plan.consistency_models) {
    if (model != "read-uncommitted" && (model != "read-committed" || !is_internal)) return "";
  }
  return std::string("\nOrdain is stricter here: at this level, Maelstrom accepts ") +
         (is_internal ? "a transaction that misses its own write."
                      : "a value that was never written.");
}

Ruling isolation_ruling(const Judgement& judged, const TestPlan& plan) {
  const ModelVerdict verdict = decide_models(judged, plan.consistency_models);
  if (verdict.answer == Answer::Holds) return {};
  if (verdict.answer == Answer::Unknown) return Ruling::undecided(verdict.why_unknown);
  const isolation::Finding* found = verdict.finding;
  const std::string& model = verdict.model;
  if (found == nullptr) return Ruling::violation({}, model, "the history is not " + model);
  std::vector<std::string> ends;
  ends.reserve(found->transactions.size());
  for (const uint32_t t : found->transactions) {
    ends.push_back("T" + std::to_string(t) + " ended at " + end_time(judged.history.operations[t]) +
                   " on " + judged.history.server(t));
  }
  const std::string legend = ends.empty() ? "" : " (" + shortened(join(ends, ", "), 200) + ")";
  Ruling out =
      Ruling::violation(found->transactions, model,
                        found->name() + " violates " + model + ": " + found->explanation + legend);
  out.reason += stricter_than_maelstrom(found->kind, plan);
  out.claim = claim_of(*found, judged.history);
  out.plain_reason =
      (found->cycles.size() == 1 ? "transaction " + isolation::reasons_of(found->cycles.front())
                                 : found->explanation) +
      legend;
  return out;
}

constexpr size_t kLongestExplanationLine = 400, kMostTimedOperations = 4;

std::string invocation_text(const Operation& op) {
  return call_text({op.f, op.key, op.argument, {}, op.is_final}, false);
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

Ruling workload_availability(const History& history, const TestPlan& plan) {
  uint64_t ended = 0;
  std::vector<uint32_t> unsuccessful;
  for (uint32_t i = 0; i < history.operations.size(); ++i) {
    const Outcome outcome = history.operations[i].outcome;
    if (outcome == Outcome::Indeterminate &&
        history.operations[i].complete_time == Operation::kNoTime)
      continue;                                             // still open
    if (is_closing(history.operations[i], plan)) continue;  // Maelstrom has no such operations
    if (history.operations[i].is_probe) continue;
    ++ended;
    if (outcome != Outcome::Ok) unsuccessful.push_back(i);
  }
  const Ratio wanted = plan.availability;
  const uint64_t ok = ended - unsuccessful.size();
  if (unsuccessful.empty() || ok * wanted.den >= ended * wanted.num) return {};
  const bool total = wanted.num == wanted.den;
  return Ruling::violation({total ? unsuccessful.front() : unsuccessful.back()}, "",
                           std::to_string(ok) + " of " + std::to_string(ended) +
                               " operations succeeded, but " +
                               (total ? "all" : format_ratio(wanted)) + " must" +
                               error_clause(history, plan, unsuccessful.front()));
}

Ruling workload_consistency(const Judgement& judged, const TestPlan& plan) {
  if (!plan.consistency_models.empty()) return isolation_ruling(judged, plan);
  if (judged.answer == Answer::Violated) return workload_violation(judged, plan);
  const bool is_log = plan.workload == "kafka";
  if (is_log || judged.state_model == Model::Set || judged.state_model == Model::Counter) {
    if (!has_final_read(judged.history, plan)) return Ruling::too_few_results(kNoFinalReads);
    const std::string unread =
        objections::final_reads({TestSubject::workload, &judged.history, &plan});
    if (!unread.empty()) return Ruling::too_few_results(unread);
  }
  if (judged.answer == Answer::Holds) return {};
  if (plan.workload == "unique-ids") return Ruling::too_few_results("no id was generated");
  // The rule of progress is undecided too, and says why.
  if ((is_log || plan.workload == "echo") &&
      rule_on_successes(judged.history, plan, RuleScope::input, RuleScope::history).lacks_results) {
    return {};
  }
  Ruling out = Ruling::undecided(judged.anomalies.empty() ? "" : judged.anomalies[0].explanation);
  out.lacks_results = judged.property == "workload";
  return out;
}

// The ids fix the order of the successful requests. That order must agree with real time, and each
// id that no client got needs an indeterminate request that began early enough.
Ruling counted_ids(const History& history) {
  const std::vector<Operation>& all = history.operations;
  const auto reply = [&](uint32_t i) {
    return history.client(all[i].process) + " got id " + shortened(all[i].result.edn(), 40);
  };
  std::map<int64_t, uint32_t> by_id;
  std::vector<uint32_t> open;  // the positions of the indeterminate requests
  for (uint32_t i = 0; i < all.size(); ++i) {
    if (all[i].outcome == Outcome::Indeterminate) open.push_back(all[i].invoke);
    if (all[i].outcome != Outcome::Ok) continue;
    if (!all[i].result.is_int() || all[i].result.number() < 1) {
      return Ruling::violation({i}, "value", reply(i) + ", but a counter returns 1, 2, 3, ...");
    }
    by_id[all[i].result.number()] = i;
  }
  std::sort(open.begin(), open.end());
  std::optional<uint32_t> latest;  // the last request among those with lower ids
  int64_t answered = 0;
  for (const auto& [id, i] : by_id) {
    if (latest && all[i].complete < all[*latest].invoke) {
      return Ruling::violation({i, *latest}, "order",
                               reply(*latest) + " for a request that began after " + reply(i));
    }
    const int64_t most =
        ++answered + (std::lower_bound(open.begin(), open.end(), all[i].complete) - open.begin());
    if (id > most) {
      return Ruling::violation(
          {i}, "skipped",
          reply(i) + ", but the requests so far can only have raised the counter to " +
              std::to_string(most));
    }
    if (!latest || all[i].invoke > all[*latest].invoke) latest = i;
  }
  return {};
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
  const bool has_proof = judged.explanation && judged.explanation->proof;
  if (has_proof) {  // the search's own account would only repeat it
    out.related = judged.explanation->proof->witnesses;
    out.reason = anomaly.name + ": " +
                 readable_explanation(judged.explanation->words.front() + "\n" +
                                      judged.explanation->proof->words);
  }
  out.claim = claim_of(judged, out.related);
  if (out.claim.observation.empty()) out.claim = counter_claim(judged);
  out.is_too_high = is_counter_too_high(judged);
  if (out.claim.lost > 0) {  // the elements that are present explain nothing
    const auto line = [&](uint32_t i) { return std::to_string(judged.history.operations[i].line); };
    out.operations = {anomaly.cycle.back()};
    const uint32_t first = out.related.front();
    const std::string effect =
        is_polled_model(judged.model)
            ? "is the first that is lost, as line " + line(anomaly.cycle.back()) + " shows."
            : "adds " + shortened(judged.history.operations[first].argument.edn(), 40) +
                  ", and the one on line " + line(anomaly.cycle.back()) + " lacks it.";
    out.reason = anomaly.name + ": " + out.claim.text() + "\nThe operation on line " + line(first) +
                 " of history.edn " + effect;
    return out;
  }
  if (is_polled_model(judged.model)) {
    out.operations = anomaly.cycle;
    return out;
  }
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
  const bool has_file = !out.operations.empty() && judged.history.operations[0].line != 0;
  const bool names_have_times = !has_file && !judged.findings.empty();
  if (!times.empty() && !has_proof && !names_have_times)
    out.reason += "\n(" + join(times, ";\n") + ")";
  if (has_file) out.reason += "\nLine numbers refer to this run's history.edn.";
  return out;
}

}  // namespace ordain::check::verdict
