#include "sim/check/verdict/recovery.h"

#include <algorithm>
#include <map>

#include "sim/base/text.h"
#include "sim/check/model/model.h"
#include "sim/check/named_call.h"

namespace ordain::check::verdict {
namespace {

using Attempts = std::vector<uint32_t>;  // indices of operations, ascending

bool has_succeeded(const Operation& op) {
  return op.outcome == Outcome::Ok && (verb_of(op.f) != Verb::Cas || !op.result.is_false());
}

// Clients report a read's timeout as a failure, so only its duration tells it from a refusal.
bool seems_timed_out(const Operation& op) {
  return op.outcome != Outcome::Ok && (op.complete_time == Operation::kNoTime ||
                                       op.complete_time - op.invoke_time >= milliseconds(200).ns);
}

// Returns whether a working system may refuse the operation permanently, as an empty queue does.
bool is_ordinary_refusal(const Operation& op) {
  const Verb verb = verb_of(op.f);
  const bool is_conditional = verb == Verb::Cas || verb == Verb::Dequeue || verb == Verb::Pop ||
                              verb == Verb::Acquire || verb == Verb::Release ||
                              verb == Verb::Transfer;
  return is_conditional && !has_succeeded(op) && op.outcome != Outcome::Indeterminate &&
         !seems_timed_out(op);
}

std::string last_error_clause(const History& history, const Attempts& attempts) {
  const auto error = history.errors.find(attempts.back());
  if (error == history.errors.end()) return "";
  const Operation& op = history.operations[attempts.back()];
  return "; the last error was " +
         call_text({op.f, op.key, op.argument, error->second, op.is_final}, false);
}

// Returns the unsuccessful attempts at the end, unless the earlier failure rate explains them, or
// those from the operation `first` on span less than a second.
Attempts lasting_failures(const History& history, const Attempts& attempts, size_t first) {
  const std::vector<Operation>& all = history.operations;
  const auto succeeded = [&](uint32_t i) { return has_succeeded(all[i]); };
  const auto streak = std::find_if(attempts.rbegin(), attempts.rend(), succeeded).base();
  const auto late = std::lower_bound(streak, attempts.end(), first);
  if (late == attempts.end()) return {};
  const Operation& last = all[attempts.back()];
  if (std::max(last.invoke_time, last.complete_time) - all[*late].invoke_time < seconds(1).ns)
    return {};
  const int64_t earlier = streak - attempts.begin();
  const int64_t failed = earlier - std::count_if(attempts.begin(), streak, succeeded);
  constexpr int64_t kCertain = 1'000'000'000, kUnlikely = kCertain / 10'000;
  int64_t probability = kCertain;
  for (auto at = streak; at != attempts.end(); ++at) {
    probability = probability * (failed + 1) / (earlier + 2);
  }
  return probability < kUnlikely ? Attempts(streak, attempts.end()) : Attempts();
}

Ruling not_recovered(const History& history, const std::string& subject, const Attempts& failures) {
  return Ruling::too_few_results("no " + subject + " succeeded after " +
                                 format_seconds(history.operations[failures.front()].invoke_time) +
                                 ", in " + std::to_string(failures.size()) + " attempts" +
                                 last_error_clause(history, failures));
}

}  // namespace

std::string tested_function(const Operation& op) {
  const std::vector<Value>& parts = op.argument.items();
  if (op.f != "txn" || parts.empty()) return op.f;
  const auto reads = [](const Value& part) {
    return !part.items().empty() && part.items().front().text().starts_with('r');
  };
  return std::all_of(parts.begin(), parts.end(), reads) ? "read-only txn" : "writing txn";
}

Ruling rule_on_successes(const History& history) {
  constexpr size_t kTellingFailures = 3, kTellingRefusals = 10;
  const std::vector<Operation>& all = history.operations;
  std::map<std::string, Attempts> functions;
  Attempts finals;
  for (uint32_t i = 0; i < all.size(); ++i) {
    functions[tested_function(all[i])].push_back(i);
    if (all[i].is_final && !is_ordinary_refusal(all[i])) finals.push_back(i);
  }
  const auto all_failed = [&](const Attempts& attempts) {
    return std::none_of(attempts.begin(), attempts.end(),
                        [&](uint32_t i) { return has_succeeded(all[i]); });
  };
  for (const auto& [f, attempts] : functions) {
    const bool refused = is_ordinary_refusal(all[attempts.back()]);
    if (attempts.size() < (refused ? kTellingRefusals : kTellingFailures)) continue;
    if (!all_failed(attempts)) continue;
    return Ruling::too_few_results("none of " + std::to_string(attempts.size()) + " " + f +
                                   " operations succeeded" + last_error_clause(history, attempts));
  }
  if (finals.empty() || !all_failed(finals)) return {};
  return Ruling::too_few_results("no final read succeeded" + last_error_clause(history, finals));
}

Ruling rule_on_recovery(const History& history, size_t healed) {
  const std::vector<Operation>& all = history.operations;
  Attempts every;
  std::map<std::string, Attempts> functions, clients;
  for (uint32_t i = 0; i < all.size(); ++i) {
    if (is_ordinary_refusal(all[i])) continue;
    every.push_back(i);
    functions[tested_function(all[i])].push_back(i);
    clients[history.client(all[i].process)].push_back(i);
  }
  if (const Attempts failures = lasting_failures(history, every, 0); !failures.empty()) {
    return not_recovered(history, "operation", failures);
  }
  // Until its first success, the whole system may still be recovering.
  // Final reads wait for a slow recovery, so their success excuses no earlier failure.
  size_t recovered = healed;
  while (recovered < all.size() && !has_succeeded(all[recovered])) ++recovered;
  if (recovered == all.size() || !all[recovered].is_final) healed = recovered;
  for (const auto& [f, attempts] : functions) {
    const Attempts failures = lasting_failures(history, attempts, healed);
    if (!failures.empty()) return not_recovered(history, f, failures);
  }
  // One server may rejoin long after the others, and a former primary may refuse its client.
  for (const auto& [client, attempts] : clients) {
    const Attempts failures = lasting_failures(history, attempts, healed);
    if (failures.empty() || !seems_timed_out(all[failures.back()])) continue;
    const int64_t middle = (all.front().invoke_time + all.back().invoke_time) / 2;
    if (all[failures.front()].invoke_time > middle) continue;
    return not_recovered(history, "operation of " + client, failures);
  }
  return {};
}

}  // namespace ordain::check::verdict
