#include "protocols/cluster/failure_streaks.h"

#include <algorithm>

#include "sim/check/conclusion/successes.h"
#include "sim/check/model/model.h"
#include "sim/check/named_call.h"

namespace ordain::cluster {
namespace {

// The first failure after healing may only be that of a connection which a fault has broken.
constexpr uint64_t kExampleFailure = 2;

// An application's answer without an error, such as "sold out", comes from a system that works.
bool is_plain_answer(const check::Operation& op, const check::NamedCall& call) {
  return op.outcome == check::Outcome::Failed && call.is_answered && call.error.is_nil() &&
         !call.is_final && check::verb_of(op.f) == check::Verb::Unknown;
}

}  // namespace

void FailureStreaks::take(const OpRecord& record) {
  const check::NamedCall& call = *check::named_call(record.op);
  const std::pair id(record.client, record.op.number);
  last_event_ = record.time;
  if (record.op.phase == OpPhase::invoke) {
    check::Operation& op = open_[id];
    op.f = call.f;
    op.argument = call.value;
    op.invoke_time = record.time.ns;
    const std::string function = check::objections::tested_function(op);
    ++attempts_;
    for (FailureStreak* each : {&by_function_[function], &by_client_[{record.client, function}]}) {
      each->function = function;
      each->attempted_at = record.time;
      each->attempt = attempts_;
    }
    return;
  }
  check::Operation op = std::move(open_.extract(id).mapped());
  op.complete_time = record.time.ns;
  op.outcome = record.op.phase == OpPhase::ok       ? check::Outcome::Ok
               : record.op.phase == OpPhase::failed ? check::Outcome::Failed
                                                    : check::Outcome::Indeterminate;
  if (check::objections::is_ordinary_refusal(op) && call.is_answered && call.error.is_nil())
    op.outcome = check::Outcome::Ok;
  if (is_plain_answer(op, call)) op.outcome = check::Outcome::Ok;
  if (check::objections::is_ordinary_refusal(op) && !call.is_final) return;
  const std::string function = check::objections::tested_function(op);
  add(by_function_[function], op, record);
  add(by_client_[{record.client, function}], op, record);
  has_success_ |= op.outcome == check::Outcome::Ok;
  if (op.outcome == check::Outcome::Ok) return;
  last_failure_ = record.time;
  for (const std::string& server : call.servers) failed_at_[server] = record.time;
}

void FailureStreaks::add(FailureStreak& streak, const check::Operation& op,
                         const OpRecord& record) {
  constexpr Duration kShortestTimeout = milliseconds(200);
  if (op.outcome == check::Outcome::Ok) {
    if (streak.is_long()) revived_at_ = record.time;
    streak.has_worked = true;
    streak.worked_at = record.time;
    streak.failures = streak.timeouts = streak.late_failures = 0;
    return;
  }
  const check::NamedCall& call = *check::named_call(record.op);
  ++streak.failures;
  if (!call.is_answered && op.complete_time - op.invoke_time >= kShortestTimeout.ns)
    ++streak.timeouts;
  has_timeout_ |= streak.timeouts > 0;
  if (healed_at_ && op.invoke_time >= healed_at_->ns && ++streak.late_failures <= kExampleFailure)
    streak.example = record;
  streak.last = record;
  if (!call.servers.empty()) streak.contacted_at = record.time;
}

void FailureStreaks::forget(NodeId client) {
  std::erase_if(open_, [&](const auto& entry) { return entry.first.first == client; });
  std::erase_if(by_client_, [&](const auto& entry) { return entry.first.first == client; });
}

// Counts the open attempts that will probably time out.
uint64_t FailureStreaks::overdue(const FailureStreak& streak, Time now) const {
  return std::count_if(open_.begin(), open_.end(), [&](const auto& entry) {
    const Time invoked{entry.second.invoke_time};
    return invoked > streak.worked_at && now - invoked >= milliseconds(500) &&
           check::objections::tested_function(entry.second) == streak.function;
  });
}

const FailureStreak* FailureStreaks::blocking(Time now) const {
  constexpr uint64_t kOperationsWithoutAttempt = 100;
  const auto is_attempted = [&](const FailureStreak& streak) {
    return streak.attempted_at >= healed_at_ && (streak.has_worked || !has_success_) &&
           attempts_ - streak.attempt < kOperationsWithoutAttempt;
  };
  // One refusal is no outage, but one timeout may be.
  for (const auto& [function, streak] : by_function_) {
    if (is_attempted(streak) && streak.failures + streak.timeouts + overdue(streak, now) >= 2)
      return &streak;
  }
  // As in the rule `recovery`, one client counts if its server has been silent for most of the run.
  for (const auto& [id, streak] : by_client_) {
    if (is_attempted(streak) && streak.timeouts >= 3 && streak.worked_at.ns < healed_at_->ns / 2)
      return &streak;
  }
  return nullptr;
}

const FailureStreak* FailureStreaks::repeated_final(Time since) const {
  for (const auto& [id, streak] : by_client_) {
    if (streak.is_long() && streak.last.time >= since) return &streak;
  }
  return nullptr;
}

bool FailureStreaks::has_trouble_since(Time since, Time now) const {
  return last_failure_ >= since || std::any_of(open_.begin(), open_.end(), [&](const auto& entry) {
           return now.ns - entry.second.invoke_time > seconds(5).ns;
         });
}

bool FailureStreaks::has_failed_since(const std::string& server, Time since) const {
  const auto found = failed_at_.find(server);
  return found != failed_at_.end() && found->second >= since;
}

}  // namespace ordain::cluster
