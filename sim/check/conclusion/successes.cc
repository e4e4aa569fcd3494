#include "sim/check/conclusion/successes.h"

#include <algorithm>
#include <map>
#include <set>

#include "sim/base/text.h"
#include "sim/check/model/model.h"
#include "sim/check/named_call.h"

namespace ordain::check::objections {
namespace {

using Attempts = std::vector<uint32_t>;  // indices of operations, ascending

bool is_cluster(const RuleInput& in) { return in.subject == TestSubject::cluster; }

std::string error_of(const RuleInput& in, uint32_t operation) {
  return error_clause(*in.history, *in.plan, operation);
}

// Returns the code of a workload's error reply, or "".
std::string_view error_code(const History& history, uint32_t operation) {
  const auto error = history.errors.find(operation);
  return error != history.errors.end() && is_pair(error->second) ? error->second.items()[0].text()
                                                                 : "";
}

bool has_succeeded(const Operation& op) {
  return op.outcome == Outcome::Ok && (verb_of(op.f) != Verb::Cas || !op.result.is_false());
}

// A workload's final `assign` asks no server.
bool is_local(const RuleInput& in, const Operation& op) {
  return !is_cluster(in) && op.is_final && op.f == "assign";
}

// Clients report a read's timeout as a failure, so only its duration tells it from a refusal.
bool seems_timed_out(const Operation& op) {
  return op.outcome != Outcome::Ok && (op.complete_time == Operation::kNoTime ||
                                       op.complete_time - op.invoke_time >= milliseconds(200).ns);
}

bool only_reads(const Operation& op) {
  const std::vector<Value>& parts = op.argument.items();
  if (op.f != "txn" || parts.empty())
    return verb_of(op.f) == Verb::Read || verb_of(op.f) == Verb::Contains;
  return std::all_of(parts.begin(), parts.end(), [](const Value& part) {
    return !part.items().empty() && part.items().front().text().starts_with('r');
  });
}

// A counter without any state can acknowledge such an update.
bool adds_zero(const RuleInput& in, const Operation& op) {
  const std::string& type = is_cluster(in) ? in.plan->model : in.plan->workload;
  return (is_cluster(in) || in.plan->version >= 2) && type.ends_with("counter") &&
         verb_of(op.f) == Verb::Add && op.argument == Value(int64_t{0});
}

// Returns whether only a read can show the operation's effect.
bool is_blind_update(const RuleInput& in, const Operation& op) {
  if (in.plan->responses == "after" || in.plan->responses == "before") return false;
  const Verb verb = verb_of(op.f);
  return op.result.kind() != Value::Kind::Bool &&
         (verb == Verb::Write || verb == Verb::Append || verb == Verb::Add ||
          verb == Verb::Increment || verb == Verb::Decrement);
}

// A cluster's clients choose their own operations. Reads alone can test a stated initial state.
std::string unread_updates(const RuleInput& in) {
  if (in.plan->initial || !in.plan->initial_by_key.is_nil()) return "";
  std::map<Value, uint64_t> first_update;  // its position, by key
  for (const Operation& op : in.history->operations) {
    if (only_reads(op) || adds_zero(in, op)) continue;
    if (!is_blind_update(in, op)) return "";
    first_update.try_emplace(op.key, op.invoke);
  }
  if (first_update.empty()) return "no update was invoked; the clients must also change the data";
  for (const Operation& op : in.history->operations) {
    const auto update = first_update.find(op.key);
    if (!only_reads(op) || update == first_update.end()) continue;
    if (op.complete > update->second) return "";
  }
  return "no read could see an update; the clients must read the data that they have changed";
}

// Returns the unsuccessful attempts at the end, unless the earlier failure rate explains them, or
// those from the operation `first` on take less than `span`.
Attempts lasting_failures(const History& history, const Attempts& attempts, size_t first,
                          Duration span) {
  const std::vector<Operation>& ops = history.operations;
  const auto succeeded = [&](uint32_t i) { return has_succeeded(ops[i]); };
  const auto streak = std::find_if(attempts.rbegin(), attempts.rend(), succeeded).base();
  const auto late = std::lower_bound(streak, attempts.end(), first);
  if (late == attempts.end()) return {};
  const Operation& last = ops[attempts.back()];
  if (std::max(last.invoke_time, last.complete_time) - ops[*late].invoke_time < span.ns) return {};
  const int64_t earlier = streak - attempts.begin();
  const int64_t failures = earlier - std::count_if(attempts.begin(), streak, succeeded);
  if (!is_unlikely_streak(attempts.end() - streak, failures, earlier)) return {};
  return {streak, attempts.end()};
}

std::string not_recovered(const RuleInput& in, const std::string& what, const Attempts& failures) {
  return "no " + what + " succeeded after " +
         format_seconds(in.history->operations[failures.front()].invoke_time) + ", in " +
         std::to_string(failures.size()) + " attempts" + error_of(in, failures.back());
}

// Returns how many attempts of one function without a success are no coincidence. From version 2,
// a workload's closing operations include one of each function that must succeed. Without them, as
// in a story without healing, a register's few operations may all find another value.
size_t telling_attempts(const RuleInput& in, const Operation& last) {
  if (is_cluster(in)) return is_ordinary_refusal(last) ? 10 : 3;
  const bool is_by_chance =
      in.plan->workload == "lin-kv" && !in.history->operations.back().is_final;
  return in.plan->version >= 2 && !is_by_chance ? 1 : last.f == "cas" ? SIZE_MAX : 10;
}

}  // namespace

bool is_unlikely_streak(uint64_t length, uint64_t earlier_failures, uint64_t earlier_attempts) {
  constexpr uint64_t kCertain = 1'000'000'000, kUnlikely = kCertain / 10'000;
  uint64_t probability = kCertain;
  for (uint64_t i = 0; i < length; ++i) {
    probability = probability * (earlier_failures + 1) / (earlier_attempts + 2);
  }
  return probability < kUnlikely;
}

bool is_ordinary_refusal(const Operation& op) {
  const Verb verb = verb_of(op.f);
  const bool is_conditional = verb == Verb::Cas || verb == Verb::Dequeue || verb == Verb::Pop ||
                              verb == Verb::Acquire || verb == Verb::Release ||
                              verb == Verb::Transfer;
  return is_conditional && !has_succeeded(op) && op.outcome != Outcome::Indeterminate &&
         !seems_timed_out(op);
}

std::string tested_function(const Operation& op) {
  if (op.f != "txn" || op.argument.items().empty()) return op.f;
  return only_reads(op) ? "read-only txn" : "writing txn";
}

bool is_closing(const Operation& op, const verdict::TestPlan& plan) {
  return op.is_final &&
         (plan.workload == "lin-kv" || (op.f != "read" && op.f != "poll" && op.f != "assign"));
}

bool has_final_read(const History& history, const verdict::TestPlan& plan) {
  return std::any_of(history.operations.begin(), history.operations.end(),
                     [&](const Operation& op) { return op.is_final && !is_closing(op, plan); });
}

std::string error_clause(const History& history, const verdict::TestPlan& plan,
                         uint32_t operation) {
  if (!history.errors.contains(operation)) return "";
  const Value& error = history.errors.at(operation);
  const Operation& op = history.operations[operation];
  if (plan.workload.empty()) {
    return "; the last error was " +
           call_text({op.f, op.key, op.argument, error, op.is_final}, false);
  }
  const std::string server = "; " + history.server(operation);
  if (!is_pair(error)) {
    return server + " did not answer " + op.f + " within " + format_duration(plan.timeout);
  }
  const Value &code = error.items()[0], &text = error.items()[1];
  return server + " answered " + op.f + " with the error " + std::string(code.text()) +
         (text.text().empty() ? "" : ", " + shortened(text.json(), 60));
}

std::string operations(const RuleInput& in) {
  if (!in.history->operations.empty()) return "";
  if (is_cluster(in)) return "no client has printed an operation; flush each line";
  return "no operation was invoked; raise the rate or the time limit. Only the start-up was "
         "tested, which Maelstrom accepts";
}

std::string some_success(const RuleInput& in) {
  const std::vector<Operation>& ops = in.history->operations;
  const std::map<uint32_t, Value>& errors = in.history->errors;
  if (ops.empty()) return "";
  // If every request fails, a final operation may have nothing to ask, and succeed at once.
  const auto is_work = [](const Operation& op) {
    return op.outcome == Outcome::Ok && (!op.is_final || op.invoke_time != op.complete_time);
  };
  if (is_cluster(in) && !errors.empty() && std::none_of(ops.begin(), ops.end(), is_work))
    return "no operation succeeded" + error_of(in, errors.rbegin()->first);
  // A function that never succeeds explains more than the instant successes of the others.
  if (is_cluster(in) && !timely_lines(in).empty()) return every_function(in);
  for (uint32_t i = 0; i < ops.size(); ++i) {
    if (ops[i].outcome != Outcome::Ok || is_local(in, ops[i])) continue;
    const bool counts = in.plan->version >= 2 || !errors.contains(i);  // a read of a missing key
    if (is_cluster(in) || (counts && !is_closing(ops[i], *in.plan))) return "";
  }
  const bool ended_well = ops.back().outcome == Outcome::Ok && is_closing(ops.back(), *in.plan);
  return std::string("no operation succeeded") + (ended_well ? " within the time limit" : "") +
         error_of(in, is_cluster(in) && !errors.empty() ? errors.rbegin()->first : 0);
}

// Lines that were printed late have wrong times, which would accuse a correct server.
std::string timely_lines(const RuleInput& in) {
  uint64_t succeeded = 0, instant = 0;
  for (const Operation& op : in.history->operations) {
    if (op.outcome != Outcome::Ok) continue;
    ++succeeded;
    instant += op.invoke_time == op.complete_time ? 1 : 0;
  }
  if (instant * 2 <= succeeded) return "";
  return std::to_string(instant) + " of " + std::to_string(succeeded) +
         " successful operations took no time, so their lines were printed late; a client must "
         "flush each invocation before it sends the request";
}

// A follower may refuse requests, or ignore all of them, but a server must not stop answering.
std::string silence(const RuleInput& in) {
  const std::vector<Operation>& ops = in.history->operations;
  std::map<std::string, Attempts> unanswered;  // final ones, since the last reply
  for (uint32_t i = 0; i < ops.size(); ++i) {
    const std::string server = in.history->server(i);
    if (ops[i].outcome == Outcome::Ok || !error_code(*in.history, i).empty()) {
      unanswered[server].clear();
    } else if (ops[i].is_final && unanswered.contains(server)) {
      unanswered[server].push_back(i);
    }
  }
  for (const auto& [server, tries] : unanswered) {
    if (tries.empty()) continue;
    if (ops[tries.back()].invoke_time - ops[tries.front()].invoke_time < seconds(10).ns) continue;
    return server + " is stuck or too slow after healing, which Maelstrom accepts" +
           error_of(in, tries.front());
  }
  return "";
}

std::string updates(const RuleInput& in) {
  if (is_cluster(in)) return unread_updates(in);
  if (in.plan->version < 2) return "";
  for (const Operation& op : in.history->operations) {
    if (op.f != "read" && !adds_zero(in, op)) return "";
  }
  return "no update was invoked; raise the rate or the time limit";
}

std::string every_function(const RuleInput& in) {
  const std::vector<Operation>& ops = in.history->operations;
  std::map<std::string, Attempts> functions;
  std::set<std::string> working, adding_zero;
  for (uint32_t i = 0; i < ops.size(); ++i) {
    if (is_local(in, ops[i])) continue;
    const std::string f = is_cluster(in) ? tested_function(ops[i]) : ops[i].f;
    if (adds_zero(in, ops[i]) && has_succeeded(ops[i])) {
      adding_zero.insert(f);
      continue;
    }
    functions[f].push_back(i);
    if (has_succeeded(ops[i]) && (is_cluster(in) || !in.history->errors.contains(i)))
      working.insert(f);
  }
  // Reads of a state that never changed show nothing, however few updates were attempted.
  const auto changes = [](const Operation& op) { return has_succeeded(op) && !only_reads(op); };
  const bool is_unchanged = is_cluster(in) && std::none_of(ops.begin(), ops.end(), changes);
  for (const auto& [f, tries] : functions) {
    const size_t telling = is_unchanged && !only_reads(ops[tries.back()])
                               ? 1
                               : telling_attempts(in, ops[tries.back()]);
    if (working.contains(f) || tries.size() < telling) continue;
    return "none of " + std::to_string(tries.size()) + " " + f + " operations succeeded" +
           (adding_zero.contains(f) ? ", not counting successful additions of 0" : "") +
           error_of(in, is_cluster(in) ? tries.back() : tries.front());
  }
  return "";
}

// One cas in five expects the present value, so 45 mismatches have a probability of 1 in 23,000.
std::string changing_cas(const RuleInput& in) {
  constexpr uint64_t kTellingMismatches = 45;
  uint64_t mismatches = 0;
  for (uint32_t i = 0; i < in.history->operations.size(); ++i) {
    const Operation& op = in.history->operations[i];
    const std::vector<Value>& values = op.argument.items();
    if (op.f != "cas" || values.size() != 2 || values[0] == values[1]) continue;
    if (op.outcome == Outcome::Ok) return "";
    mismatches += error_code(*in.history, i) == "precondition-failed" ? 1 : 0;
  }
  if (mismatches < kTellingMismatches) return "";
  return "no cas changed a value, and " + std::to_string(mismatches) + " failed their precondition";
}

// Clients retry their closing operations for a long time, so each function must succeed somewhere.
std::string closing(const RuleInput& in) {
  const std::vector<Operation>& ops = in.history->operations;
  std::map<std::string, uint32_t> best;  // by function: a success, or else the last attempt
  std::map<std::string, bool> ends_well;
  for (uint32_t i = 0; i < ops.size(); ++i) {
    ends_well[in.history->server(i)] = ops[i].outcome == Outcome::Ok;
    if (!is_closing(ops[i], *in.plan)) continue;
    uint32_t& kept = best.try_emplace(tested_function(ops[i]), i).first->second;
    if (ops[kept].outcome != Outcome::Ok) kept = i;
  }
  // In the workloads without state, a client that has met no failure makes no closing operation.
  for (const auto& [server, is_well] : ends_well) {
    if (is_well && (in.plan->workload == "echo" || in.plan->workload == "unique-ids")) return "";
  }
  for (const auto& [f, i] : best) {
    if (ops[i].outcome == Outcome::Ok) continue;
    return "no " + f + " succeeded after healing, which Maelstrom does not require" +
           error_of(in, i);
  }
  return "";
}

// A store must not hide a lost key by refusing every read of it.
std::string old_keys(const RuleInput& in) {
  constexpr size_t kTellingRetries = 5;
  const std::vector<Operation>& ops = in.history->operations;
  std::map<Value, Attempts> unread;  // the failed final reads of each old key
  for (uint32_t i = 0; i < ops.size() && in.plan->workload == "lin-kv"; ++i) {
    if (!ops[i].is_final) unread.try_emplace(ops[i].key);
    if (!ops[i].is_final || ops[i].f != "read" || !unread.contains(ops[i].key)) continue;
    unread[ops[i].key].push_back(i);
    if (ops[i].outcome == Outcome::Ok) unread.erase(ops[i].key);
  }
  for (const auto& [key, reads] : unread) {
    if (reads.size() < kTellingRetries) continue;
    return "no read of the key " + shortened(key.json(), 60) + " succeeded after healing" +
           error_of(in, reads.back());
  }
  return "";
}

// A cluster needs one successful final read, and a workload one at each server that it reads.
std::string final_reads(const RuleInput& in) {
  const std::vector<Operation>& ops = in.history->operations;
  std::optional<uint32_t> last;
  std::set<std::string> asked, answered;
  for (uint32_t i = 0; i < ops.size(); ++i) {
    if (!ops[i].is_final || is_local(in, ops[i])) continue;
    if (is_cluster(in) ? is_ordinary_refusal(ops[i]) : is_closing(ops[i], *in.plan)) continue;
    last = i;
    asked.insert(in.history->server(i));
    if (has_succeeded(ops[i])) answered.insert(in.history->server(i));
  }
  if (!last) return "";
  if (is_cluster(in))
    return answered.empty() ? "no final read succeeded" + error_of(in, *last) : "";
  for (uint32_t i = 0; i < in.plan->servers; ++i) {
    const std::string server = in.plan->server_name(i);
    if (i >= in.plan->clients && !asked.contains(server)) continue;
    if (!answered.contains(server)) return "no final read at " + server + " succeeded";
  }
  return "";
}

// Sets and counters get no update after healing, so the times between faults must show that updates
// work again. Until a read succeeds in such a time, the whole system may still be recovering.
std::string read_only(const RuleInput& in) {
  const std::vector<Operation>& ops = in.history->operations;
  Attempts attempts;
  size_t recovered = ops.size();
  for (uint32_t i = 0; i < in.history->is_between_faults.size(); ++i) {
    const bool ok = has_succeeded(ops[i]), is_calm = in.history->is_between_faults[i];
    if (ok && adds_zero(in, ops[i])) continue;
    if (ops[i].f == "add" || ops[i].f == "broadcast") {
      if (ok || is_calm) attempts.push_back(i);
      if (ok) recovered = ops.size();
    } else if (ok && is_calm && !attempts.empty() && !has_succeeded(ops[attempts.back()])) {
      recovered = std::min<size_t>(recovered, i);
    }
  }
  const Attempts failures = lasting_failures(*in.history, attempts, recovered, seconds(3));
  if (failures.empty()) return "";
  return not_recovered(in, ops[failures.back()].f, failures) + "; no fault was in force then";
}

}  // namespace ordain::check::objections
