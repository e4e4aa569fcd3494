#include "protocols/cluster/recovery/availability.h"

#include <algorithm>

#include "sim/base/assert.h"
#include "sim/check/conclusion/successes.h"
#include "sim/check/model/model.h"

namespace ordain::cluster {
namespace {

using check::objections::is_ordinary_refusal;
using check::objections::tested_function;

// The first failure after healing may only be that of a connection which a fault has broken.
constexpr uint64_t kExampleFailure = 2;

}  // namespace

bool Availability::Row::fails_final_probe() const {
  return !failures.empty() && call().is_probe && call().is_final;
}

bool Availability::Row::is_stuck_for(Duration span) const {
  return late_failures > kExampleFailure && last.time - example.time > span;
}

Availability::Row& Availability::row(const Id& id) {
  const auto [entry, is_new] = rows_.try_emplace(id);
  if (is_new) entry->second.id = id;
  return entry->second;
}

void Availability::take(const OpRecord& record) {
  last_event_ = record.time;
  if (record.op.phase == OpPhase::invoke) return invoke(record);
  const auto open = open_.extract({record.client, record.op.number});
  SIM_ASSERT(!open.empty());
  const check::NamedCall& call = *check::named_call(record.op);
  check::Operation& op = open.mapped().op;
  op.complete_time = record.time.ns;
  op.outcome = record.op.phase == OpPhase::ok       ? check::Outcome::Ok
               : record.op.phase == OpPhase::failed ? check::Outcome::Failed
                                                    : check::Outcome::Indeterminate;
  ++completions_[record.client];
  if (op.outcome == check::Outcome::Failed && call.error.is_nil()) {
    const bool is_own = !call.is_final && check::verb_of(op.f) == check::Verb::Unknown;
    const bool is_plain = call.is_answered && (is_own || is_ordinary_refusal(op));
    if (call.is_probe || (is_plain && plain_ == PlainRefusal::success))
      op.outcome = check::Outcome::Ok;
  }
  if (is_ordinary_refusal(op) && (!call.is_final || plain_ == PlainRefusal::failure)) return;
  complete(op, record);
}

void Availability::invoke(const OpRecord& record) {
  const check::NamedCall& call = *check::named_call(record.op);
  auto& [op, invocation] = open_[{record.client, record.op.number}];
  invocation = record;
  op.f = call.f;
  op.argument = call.value;
  op.invoke_time = record.time.ns;
  op.is_probe = call.is_probe;
  if (attempts_++ == 0) first_invoked_ = record.time;
  last_invoked_ = record.time;
  const std::string function = tested_function(op);
  for (Row* each : {&row({Scope::function, 0, "", function}),
                    &row({Scope::function_of_client, record.client.value, "", function})}) {
    each->attempted_at = record.time;
    each->attempt = attempts_;
  }
}

// A probe goes to a server that may rightly refuse it. Its failure therefore counts only for that
// server, and for a key whose final operations have failed everywhere.
void Availability::complete(const check::Operation& op, const OpRecord& record) {
  const check::NamedCall& call = *check::named_call(record.op);
  const std::string function = tested_function(op);
  const bool is_ok = op.outcome == check::Outcome::Ok;
  const bool is_general = is_ok || !call.is_probe;
  if (is_general) {
    for (const Id& id : {Id{}, Id{Scope::function, 0, "", function},
                         Id{Scope::function_of_client, record.client.value, "", function},
                         Id{Scope::client, record.client.value}})
      add(row(id), op, record);
  }
  if (!call.key.is_nil()) {
    Row& of_key = row({Scope::key, 0, "", function, call.key});
    if (is_general || (call.is_final && !of_key.has_final_success)) add(of_key, op, record);
  }
  add_to_servers(op, record);
  has_success_ |= is_ok;
  if (!is_ok) last_failure_ = record.time;
  // Final reads wait for a slow recovery, so their success excuses no earlier failure.
  if (is_ok && !recovered_at_ && healed_at_ && op.invoke_time >= healed_at_->ns)
    recovered_at_ = call.is_final ? *healed_at_ : Time{op.invoke_time};
}

void Availability::add_to_servers(const check::Operation& op, const OpRecord& record) {
  const check::NamedCall& call = *check::named_call(record.op);
  const std::string function = tested_function(op);
  const bool is_ok = op.outcome == check::Outcome::Ok;
  if (is_ok && call.servers.empty()) {  // any server may have handled it
    for (const Row* each : failing()) {
      if (each->id.scope == Scope::server && each->id.function == function &&
          each->last.client == record.client)
        clear_failures(row(each->id));
    }
  }
  for (const std::string& server : call.servers) {
    routes_.emplace(record.client, function, server);
    if (call.is_answered) responders_.insert(server);
    if (!is_ok) failed_at_[server] = record.time;
    if (!is_ok && server != call.servers.back()) continue;
    latest_[server] = {Scope::server, 0, server, function};
    for (const check::Value& key : std::set{check::Value(), call.key}) {
      Row& cell = row({Scope::server, 0, server, function, key});
      if (!cell.failures.empty() && cell.call().is_answered != call.is_answered)
        clear_failures(cell);
      add(cell, op, record);
    }
  }
}

void Availability::add(Row& to, const check::Operation& op, const OpRecord& record) {
  const check::NamedCall& call = *check::named_call(record.op);
  if (op.outcome == check::Outcome::Ok) {
    if (to.id.scope < Scope::key && !to.id.function.empty() && to.is_stuck_for(kStuckSpan))
      revived_at_ = record.time;
    ++to.successes;
    to.worked_at = record.time;
    to.has_final_success |= call.is_final;
    return clear_failures(to);
  }
  failing_.insert(to.id);
  to.failures.push_back(Time{op.invoke_time});
  if (!call.is_answered && record.time - to.failures.back() >= kShortestTimeout) ++to.timeouts;
  has_timeout_ |= to.timeouts > 0;
  if (healed_at_ && op.invoke_time >= healed_at_->ns && ++to.late_failures <= kExampleFailure)
    to.example = record;
  to.last = record;
  to.last_of_client = completions_[record.client];
  if (!call.servers.empty()) to.contacted_at = record.time;
}

void Availability::clear_failures(Row& of) {
  if (of.failures.empty()) return;
  of.earlier_failures += std::exchange(of.failures, {}).size();
  of.timeouts = of.late_failures = 0;
  failing_.erase(of.id);
}

void Availability::fail_open_operations() {
  for (const auto& [id, open] : std::exchange(open_, {})) complete(open.op, open.record);
}

void Availability::forget(NodeId client) {
  const auto is_own = [&](const Id& id) {
    return id.scope == Scope::function_of_client && id.client == client.value;
  };
  std::erase_if(open_, [&](const auto& entry) { return entry.first.first == client; });
  std::erase_if(rows_, [&](const auto& entry) { return is_own(entry.first); });
  std::erase_if(failing_, is_own);
  completions_.erase(client);
}

const Availability::Row* Availability::find(const Id& id) const {
  const auto found = rows_.find(id);
  return found == rows_.end() ? nullptr : &found->second;
}

std::vector<const Availability::Row*> Availability::failing() const {
  std::vector<const Row*> out;
  out.reserve(failing_.size());
  for (const Id& id : failing_) out.push_back(&rows_.at(id));
  return out;
}

// Counts the open attempts that will probably time out.
uint64_t Availability::overdue(const Row& function, Time now) const {
  return std::count_if(open_.begin(), open_.end(), [&](const auto& entry) {
    const auto& [op, invoked] = entry.second;
    return invoked.time > function.worked_at && now - invoked.time >= milliseconds(500) &&
           !op.is_probe && tested_function(op) == function.id.function;
  });
}

const Availability::Row* Availability::blocked_function(Time now) const {
  constexpr uint64_t kOperationsWithoutAttempt = 100;
  SIM_ASSERT(healed_at_.has_value());
  for (const auto& [id, each] : rows_) {
    if (id.scope > Scope::function_of_client) break;
    if (each.attempted_at < *healed_at_ || (each.successes == 0 && has_success_) ||
        attempts_ - each.attempt >= kOperationsWithoutAttempt)
      continue;
    // One refusal is no outage, but one timeout may be.
    if (id.scope == Scope::function &&
        each.failures.size() + each.timeouts + overdue(each, now) >= 2)
      return &each;
    // One client counts if its server has been silent for most of the run.
    if (id.scope == Scope::function_of_client && each.timeouts >= 3 &&
        each.worked_at.ns < healed_at_->ns / 2)
      return &each;
  }
  return nullptr;
}

// A client may have left the key or the server. Each further attempt makes that less likely.
bool Availability::is_retried(const Row& row) const {
  constexpr uint64_t kOperationsPerAttempt = 20, kMostOperations = 200;
  const auto client = completions_.find(row.last.client);
  return client != completions_.end() &&
         client->second - row.last_of_client <
             std::min(kOperationsPerAttempt * (row.late_failures + 1), kMostOperations);
}

// A server may refuse one of two concurrent requests for a key, and the loser may complete last.
bool Availability::has_lost_conflict(const Row& of_server) const {
  const check::NamedCall& call = of_server.call();
  const Row& of_key =
      rows_.at({Scope::server, 0, of_server.id.server, of_server.id.function, call.key});
  return call.is_answered && of_key.successes > 0 && of_key.worked_at > of_server.failures.back();
}

// A request that the server once served is the more telling one.
std::vector<const Availability::Row*> Availability::refusals() const {
  const auto has_lost_key = [](const Row* each) {
    return !each->id.key.is_nil() && each->successes > 0;
  };
  std::vector<const Row*> out;
  for (const Row* each : failing()) {
    if (each->id.scope != Scope::server || !each->is_lasting() || has_lost_conflict(*each))
      continue;
    if (out.empty() || out.back()->id.server != each->id.server ||
        out.back()->id.function != each->id.function) {
      out.push_back(each);
    } else if (has_lost_key(each)) {
      out.back() = each;
    }
  }
  std::map<std::string, Id> others = latest_;
  for (const Row* each : out) others.erase(each->id.server);
  for (const auto& [server, id] : others) {
    if (failing_.contains(id) && !has_lost_conflict(*find(id))) out.push_back(find(id));
  }
  return out;
}

bool Availability::has_trouble_since(Time since, Time now) const {
  return last_failure_ >= since || std::any_of(open_.begin(), open_.end(), [&](const auto& entry) {
           return now - entry.second.record.time > seconds(5);
         });
}

bool Availability::has_failed_since(const std::string& server, Time since) const {
  const auto found = failed_at_.find(server);
  return found != failed_at_.end() && found->second >= since;
}

bool Availability::has_sent(NodeId client, const std::string& function,
                            const std::string& server) const {
  return routes_.contains({client, function, server});
}

}  // namespace ordain::cluster
