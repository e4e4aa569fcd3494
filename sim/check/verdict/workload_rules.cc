// The rules for the histories of Maelstrom's workloads.
#include <algorithm>
#include <map>
#include <set>

#include "sim/base/text.h"
#include "sim/check/verdict/check_isolation.h"
#include "sim/check/verdict/history_rules.h"
#include "sim/check/verdict/recovery.h"

namespace ordain::check::verdict {
namespace {

// So many operations of one function without a success are no coincidence.
constexpr uint64_t kTellingAttempts = 10;

std::string quoted_value(const Value& value) { return shortened(value.json(), 60); }

std::string end_time(const Operation& op) {
  return format_seconds(std::max({op.invoke_time, op.complete_time, int64_t{0}}));
}

// Returns a clause about the operation's error, which starts with "; ", or "" if it met none.
std::string failure_example(const History& history, const TestPlan& plan, uint32_t operation) {
  const auto error = history.errors.find(operation);
  if (error == history.errors.end() || plan.workload.empty()) return "";
  const std::string server = "; " + history.server(operation);
  const std::string& f = history.operations[operation].f;
  if (!is_pair(error->second)) {
    return server + " did not answer " + f + " within " + format_duration(plan.timeout);
  }
  const Value &code = error->second.items()[0], &text = error->second.items()[1];
  return server + " answered " + f + " with the error " + std::string(code.text()) +
         (text.text().empty() ? "" : ", " + quoted_value(text));
}

// Maelstrom has no such operations after healing, so they do not count for availability.
bool is_closing(const Operation& op, const TestPlan& plan) {
  return op.is_final &&
         (plan.workload == "lin-kv" || (op.f != "read" && op.f != "poll" && op.f != "assign"));
}

bool has_final_read(const History& history) {
  return std::any_of(history.operations.begin(), history.operations.end(),
                     [](const Operation& op) { return op.is_final; });
}

// Is undecided if some server that has a client has answered no final read.
Ruling final_reads_exist(const History& history, const TestPlan& plan) {
  if (!has_final_read(history)) {
    return Ruling::too_few_results(
        "the run ended before the final reads, which follow 10s after healing");
  }
  std::set<std::string> answered;
  for (size_t i = 0; i < history.operations.size(); ++i) {
    const Operation& op = history.operations[i];
    const bool is_read =
        op.is_final && op.f != "assign" && op.f != "send" && op.outcome == Outcome::Ok;
    if (is_read) answered.insert(history.server(i));
  }
  for (uint32_t i = 0; i < std::min(plan.servers, plan.clients); ++i) {
    const std::string server = plan.server_name(i);
    if (answered.contains(server)) continue;
    return Ruling::too_few_results("no final read at " + server + " succeeded");
  }
  return {};
}

// A follower may refuse requests, or ignore all of them, but a server must not stop answering.
Ruling silence_ruling(const History& history, const TestPlan& plan) {
  std::map<std::string, std::vector<uint32_t>> unanswered;  // final ones, since the last reply
  for (uint32_t i = 0; i < history.operations.size(); ++i) {
    const Operation& op = history.operations[i];
    const auto error = history.errors.find(i);
    if (op.outcome == Outcome::Ok || (error != history.errors.end() && is_pair(error->second))) {
      unanswered[history.server(i)].clear();
    } else if (op.is_final && unanswered.contains(history.server(i))) {
      unanswered[history.server(i)].push_back(i);
    }
  }
  for (const auto& [server, attempts] : unanswered) {
    if (attempts.empty()) continue;
    const int64_t span = history.operations[attempts.back()].invoke_time -
                         history.operations[attempts.front()].invoke_time;
    if (span < seconds(10).ns) continue;
    return Ruling::too_few_results(server + " has stopped answering, which Maelstrom accepts" +
                                   failure_example(history, plan, attempts.front()));
  }
  return {};
}

// A store must not hide a lost key by refusing every read of it.
Ruling old_keys_ruling(const History& history, const TestPlan& plan) {
  constexpr size_t kTellingRetries = 5;
  const std::vector<Operation>& all = history.operations;
  std::map<Value, std::vector<uint32_t>> unread;  // the failed final reads of each old key
  for (uint32_t i = 0; i < all.size() && plan.workload == "lin-kv"; ++i) {
    if (!all[i].is_final) unread.try_emplace(all[i].key);
    if (!all[i].is_final || all[i].f != "read" || !unread.contains(all[i].key)) continue;
    unread[all[i].key].push_back(i);
    if (all[i].outcome == Outcome::Ok) unread.erase(all[i].key);
  }
  for (const auto& [key, reads] : unread) {
    if (reads.size() < kTellingRetries) continue;
    return Ruling::too_few_results("no read of the key " + quoted_value(key) +
                                   " succeeded after healing" +
                                   failure_example(history, plan, reads.back()));
  }
  return {};
}

// One cas in five expects the present value, so 45 mismatches have a probability of 1 in 23,000.
Ruling changing_cas_ruling(const History& history) {
  constexpr uint64_t kTellingMismatches = 45;
  uint64_t mismatches = 0;
  for (uint32_t i = 0; i < history.operations.size(); ++i) {
    const Operation& op = history.operations[i];
    const std::vector<Value>& values = op.argument.items();
    if (op.f != "cas" || values.size() != 2 || values[0] == values[1]) continue;
    if (op.outcome == Outcome::Ok) return {};
    const auto error = history.errors.find(i);
    if (error == history.errors.end() || !is_pair(error->second)) continue;
    mismatches += error->second.items()[0].text() == "precondition-failed" ? 1 : 0;
  }
  if (mismatches < kTellingMismatches) return {};
  return Ruling::too_few_results("no cas changed a value, and " + std::to_string(mismatches) +
                                 " failed their precondition");
}

// In the workloads without state, a client that has met no failure makes no closing operation.
bool has_unaffected_server(const History& history, const TestPlan& plan) {
  if (plan.workload != "echo" && plan.workload != "unique-ids") return false;
  std::map<std::string, bool> ends_well;
  for (uint32_t i = 0; i < history.operations.size(); ++i) {
    ends_well[history.server(i)] = history.operations[i].outcome == Outcome::Ok;
  }
  return std::any_of(ends_well.begin(), ends_well.end(), [](const auto& at) { return at.second; });
}

// Clients retry their closing operations for a long time, so each function must succeed somewhere.
Ruling recovery_ruling(const History& history, const TestPlan& plan) {
  const std::vector<Operation>& all = history.operations;
  if (has_unaffected_server(history, plan)) return {};
  std::map<std::string, uint32_t> best;  // by function: a success, or else the last attempt
  for (uint32_t i = 0; i < all.size(); ++i) {
    if (!is_closing(all[i], plan)) continue;
    uint32_t& kept = best.try_emplace(tested_function(all[i]), i).first->second;
    if (all[kept].outcome != Outcome::Ok) kept = i;
  }
  for (const auto& [f, i] : best) {
    if (all[i].outcome == Outcome::Ok) continue;
    return Ruling::too_few_results("no " + f +
                                   " succeeded after healing, which Maelstrom does not require" +
                                   failure_example(history, plan, i));
  }
  return old_keys_ruling(history, plan);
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
  if ((is_counter || (is_set && found.name == "lost")) && !has_final_read(history)) {
    return final_reads_exist(history, plan);
  }
  return Ruling::violation(found.cycle, is_set || plan.workload == "kafka" ? found.name : "",
                           is_set       ? set_reason(history, found)
                           : is_counter ? counter_reason(history, found.cycle.back())
                           : plan.workload == "unique-ids" ? duplicate_id_reason(history, found)
                                                           : found.explanation);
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
  out.plain_reason =
      (found->cycles.size() == 1 ? "transaction " + isolation::reasons_of(found->cycles.front())
                                 : found->explanation) +
      legend;
  return out;
}

}  // namespace

Ruling workload_progress(const History& history, const TestPlan& plan) {
  struct Tally {
    uint64_t attempts = 0;
    uint64_t successes = 0;
    uint32_t first = 0;
  };
  const std::vector<Operation>& all = history.operations;
  if (all.empty()) {
    return Ruling::too_few_results(
        "no operation was invoked; raise the rate or the time limit. Only the start-up was tested, "
        "which Maelstrom accepts");
  }
  std::map<std::string, Tally> tallies;
  uint64_t successes = 0;
  for (uint32_t i = 0; i < all.size(); ++i) {
    if (all[i].is_final && all[i].f == "assign") continue;  // it asks no server
    Tally& tally = tallies.try_emplace(all[i].f, Tally{.first = i}).first->second;
    const bool succeeded = all[i].outcome == Outcome::Ok && !history.errors.contains(i);
    ++tally.attempts;
    tally.successes += succeeded ? 1 : 0;
    const bool counts = plan.version < 2 ? succeeded : all[i].outcome == Outcome::Ok;
    successes += counts && !is_closing(all[i], plan) ? 1 : 0;
  }
  if (successes == 0) {
    const bool ended_well = all.back().outcome == Outcome::Ok && is_closing(all.back(), plan);
    const std::string when = ended_well ? " within the time limit" : "";
    return Ruling::too_few_results("no operation succeeded" + when +
                                   failure_example(history, plan, 0));
  }
  if (plan.version >= 2) {
    if (Ruling out = silence_ruling(history, plan); out.kind != Ruling::Kind::holds) return out;
    if (tallies.size() == 1 && tallies.contains("read")) {
      return Ruling::too_few_results("no update was invoked; raise the rate or the time limit");
    }
  }
  for (const auto& [f, tally] : tallies) {
    // From version 2, the operations after healing include a cas and a read that must succeed.
    const bool may_be_chance =
        plan.version < 2 && (tally.attempts < kTellingAttempts || f == "cas");
    if (tally.successes > 0 || may_be_chance) continue;
    return Ruling::too_few_results("none of " + std::to_string(tally.attempts) + " " + f +
                                   " operations succeeded" +
                                   failure_example(history, plan, tally.first));
  }
  if (plan.version < 2) return {};
  if (Ruling out = changing_cas_ruling(history); out.kind != Ruling::Kind::holds) return out;
  return recovery_ruling(history, plan);
}

Ruling workload_availability(const History& history, const TestPlan& plan) {
  uint64_t ended = 0;
  std::vector<uint32_t> unsuccessful;
  for (uint32_t i = 0; i < history.operations.size(); ++i) {
    const Outcome outcome = history.operations[i].outcome;
    if (outcome == Outcome::Indeterminate &&
        history.operations[i].complete_time == Operation::kNoTime)
      continue;  // still open
    if (is_closing(history.operations[i], plan)) continue;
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
                               failure_example(history, plan, unsuccessful.front()));
}

Ruling workload_consistency(const Judgement& judged, const TestPlan& plan) {
  if (!plan.consistency_models.empty()) return isolation_ruling(judged, plan);
  if (judged.answer == Answer::Violated) return workload_violation(judged, plan);
  const bool is_log = plan.workload == "kafka";
  if (is_log || judged.state_model == Model::Set || judged.state_model == Model::Counter) {
    Ruling reads = final_reads_exist(judged.history, plan);
    if (reads.kind != Ruling::Kind::holds) return reads;
  }
  if (judged.answer == Answer::Holds) return {};
  if (plan.workload == "unique-ids") return Ruling::too_few_results("no id was generated");
  // The rule of progress is undecided too, and says why.
  if ((is_log || plan.workload == "echo") &&
      workload_progress(judged.history, plan).kind != Ruling::Kind::holds) {
    return {};
  }
  Ruling out = Ruling::undecided(judged.anomalies.empty() ? "" : judged.anomalies[0].explanation);
  out.lacks_results = judged.property == "workload";
  return out;
}

}  // namespace ordain::check::verdict
