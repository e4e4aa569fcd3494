#include "protocols/cluster/recovery/recovers.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "protocols/cluster/judge_history.h"
#include "protocols/cluster/messages.h"
#include "protocols/cluster/recovery/availability.h"
#include "protocols/cluster/recovery/recovery_property.h"
#include "protocols/cluster/recovery/replicas_by_name.h"
#include "protocols/cluster/server_links.h"
#include "sim/base/assert.h"
#include "sim/base/quirks/program_tests.h"
#include "sim/base/text.h"
#include "sim/check/declared_model.h"
#include "sim/check/named_call.h"
#include "sim/run/export/event_text.h"

namespace ordain::cluster {
namespace {

// Evidence of this age is still current. It covers several pauses and timeouts of a client.
constexpr Duration kRecently = seconds(60);
constexpr Duration kBriefWait = seconds(20);  // for a cluster that cannot be accused

Time recently_before(Time time) { return Time{time.ns - kRecently.ns}; }

Undecided other_explanation(std::string signature, std::string clause) {
  return {UndecidedKind::still_progressing, std::move(clause), "", std::move(signature)};
}

class Recovers final : public PropertyOf<Recovers, RecoveryProperty> {
 public:
  static constexpr std::string_view kName = "recovers";

  Recovers(std::shared_ptr<const Layout> layout, const ClusterPlan& plan)
      : layout_(std::move(layout)),
        servers_(plan.servers),
        clients_(plan.clients),
        is_on_(!plan.rules().has(quirk::stuck_clusters_undecided)),
        only_functions_(plan.rules().has(quirk::recovery_by_function)) {}
  std::string_view name() const override { return kName; }
  std::vector<const FactType*> facts() const override {
    return fact_types<FinalReadsDue, ClientExited, RestartProgress, MaintenanceStatus, TakesRounds,
                      RoundEnded>();
  }
  void on_fact(const FactEvent& event, Report& report) override;
  bool wants_operations() const override { return is_on_; }
  void on_operation(const OpRecord& record, Report& /*report*/) override;
  std::string pending() const override {
    return is_on_ && exited_.size() < clients_ ? "a client is running" : "";
  }
  // Only the run can tell whether a symptom is a violation.
  std::string progress(Time /*now*/) const override { return pending(); }
  void finish(Report& report) override;

  Payload take_notice(Time now, std::optional<Duration> longest_wait) override;
  bool needs_more_time(Time now) const override {
    return gate_ == Gate::closed || !restarts_.empty() ||
           (due_at_ && table_.has_trouble_since(*due_at_, now));
  }
  bool needs_control_run() const override { return needs_control_ && !control_; }
  void take_control_run(const std::vector<OpRecord>& history, bool passes) override;
  std::optional<bool> passes_without_faults() const override {
    return control_ ? std::optional(control_passes_) : std::nullopt;
  }
  void take_sockets(const std::string& node, const SocketUse& sockets) override {
    for (const ServerLayout& server : layout_->servers) {
      if (server.host.name == node) links_.add(node, sockets);
    }
  }
  std::optional<StuckSymptom> symptom(Time now) const override;
  bool has_seen_timeout() const override { return table_.has_timeout(); }
  bool is_in_maintenance() const override { return has_unfinished_maintenance_; }
  std::string_view judge_of_polls() const override { return polling_.empty() ? "" : kConsistent; }
  Payload end_of_polling() const override { return Payload::make(EndPolling{}); }

 private:
  using Row = Availability::Row;
  using Scope = Availability::Scope;
  enum class Gate : uint8_t { not_reached, closed, open };  // before the final reads

  void take_status(const MaintenanceStatus& status);
  Payload move_gate(Time now);
  Payload end_round(Time now);
  bool must_work(const Row& row) const;
  bool holds_gate(const Row& row) const;
  bool needs_probe(const Row& row, Time round_began) const;
  void wait_for(const Row& row, Time now);
  bool is_stuck(const Row& row) const;
  const Row* stuck_final_operation(Time now) const;
  std::vector<const ServerLayout*> servers_with_faults() const;
  bool is_untried_replica(const ServerLayout& server, const Row& row, Time since) const;
  Undecided doubt_about(const Row& row, Time until) const;
  std::string last_errors(const Row& row) const;
  StuckSymptom describe(const Row& row, Time until) const;

  std::shared_ptr<const Layout> layout_;
  uint32_t servers_, clients_;
  bool is_on_, only_functions_;
  Availability table_;
  std::shared_ptr<const Availability> control_;  // of the run without faults
  bool needs_control_ = false, control_passes_ = false;
  ServerLinks links_;
  std::optional<Time> healed_at_, due_at_;
  std::optional<Duration> longest_wait_;
  Gate gate_ = Gate::not_reached;
  std::optional<StuckSymptom> abandoned_;  // for which the final reads no longer wait
  Availability::Id abandoned_row_;
  std::map<NodeId, TakesRounds> in_rounds_;  // the running clients that take part
  std::set<NodeId> waiting_;                 // those that have ended the round
  bool has_offered_rounds_ = false;
  Time round_began_{}, previous_round_began_{};
  std::optional<Time> first_retry_;
  std::map<NodeId, FactEvent> restarts_;  // of the servers that do not listen yet
  std::set<NodeId> exited_, polling_;
  bool has_unfinished_maintenance_ = false;
  std::set<std::string> removed_;  // the targets of the admin tasks that say so
  std::string undeclared_task_;    // one that has run, and does not say whether it removes a server
};

void Recovers::on_fact(const FactEvent& event, Report& /*report*/) {
  if (event.fact.is<FinalReadsDue>()) {
    if (!due_at_) due_at_ = event.time;
  } else if (event.fact.is<TakesRounds>()) {
    in_rounds_[event.node] = event.fact.as<TakesRounds>();
  } else if (event.fact.is<RoundEnded>()) {
    SIM_ASSERT(in_rounds_.contains(event.node));
    waiting_.insert(event.node);
    polling_.erase(event.node);
  } else if (event.fact.is<ClientExited>()) {
    exited_.insert(event.node);
    in_rounds_.erase(event.node);
    waiting_.erase(event.node);
    polling_.erase(event.node);
    table_.forget(event.node);
  } else if (event.fact.is<MaintenanceStatus>()) {
    take_status(event.fact.as<MaintenanceStatus>());
  } else if (event.fact.as<RestartProgress>().closed_port == 0) {
    restarts_.erase(event.node);
  } else if (event.node.value < servers_) {
    restarts_.insert_or_assign(event.node, event);
  }
}

void Recovers::on_operation(const OpRecord& record, Report& /*report*/) {
  table_.take(record);
  const check::NamedCall& call = *check::named_call(record.op);
  if (record.op.phase == OpPhase::invoke || !check::is_polled_model(call.model)) return;
  polling_.erase(record.client);
  if (record.op.phase == OpPhase::ok && call.is_final && !call.is_probe)
    polling_.insert(record.client);
}

// A task counts once it has begun, because a failed command may have taken effect.
void Recovers::take_status(const MaintenanceStatus& status) {
  const bool is_working = status.problem == MaintenanceProblem::unfinished;
  has_unfinished_maintenance_ = status.busy || is_working;
  if (!is_working) return;
  const Procedure& task = layout_->procedures.at(status.procedure);
  if (task.kind == MaintenanceKind::admin && !task.removes) undeclared_task_ = task.label();
  if (task.removes == true)
    removed_.insert(servers_with_faults().at(status.server.value)->host.name);
}

void Recovers::finish(Report& report) {
  report.decided(kName);
  if (only_functions_ || !pending().empty() || abandoned_) return;
  std::set<std::string> untried;
  for (const Row* row : table_.refusals()) {
    if (!row->is_lasting() && must_work(*row)) untried.insert(row->id.server);
    const std::string fails = row->call().is_answered ? " refuses " : " ignores ";
    report.probe(row->id.server +
                 (row->is_lasting() ? fails + row->id.function : " is not retried"));
  }
  // A client may stay away by chance, so one run in which it returns is enough.
  for (const ServerLayout* server : servers_with_faults()) {
    const std::string& name = server->host.name;
    if (!table_.has_failed_since(name, Time{})) continue;
    report.note_input("no client returned to " + name +
                          " after it failed to respond, so its recovery is not checked; let the "
                          "clients try each server again, or use more runs",
                      !untried.contains(name));
  }
}

Payload Recovers::take_notice(Time now, std::optional<Duration> longest_wait) {
  if (!healed_at_) table_.heal(healed_at_.emplace(now));
  longest_wait_ = longest_wait;
  if (!in_rounds_.empty() && !due_at_ && !std::exchange(has_offered_rounds_, true))
    return Payload::make(OfferRounds{});
  if (!due_at_) return {};
  if (gate_ != Gate::open) return move_gate(now);
  if (abandoned_ && !only_functions_) {
    const Row* row = table_.find(abandoned_row_);
    if (row != nullptr && row->failures.empty()) abandoned_.reset();
  }
  return waiting_.empty() || waiting_.size() < in_rounds_.size() ? Payload() : end_round(now);
}

Payload Recovers::move_gate(Time now) {
  constexpr Duration kShortestSilence = seconds(2);
  // Clients may stop at their time limit. A deadline has passed by now, and needs no more time.
  const Duration silence = kShortestSilence + (now - *due_at_) / 4;
  const bool is_futile =
      table_.is_idle_since(Time{now.ns - silence.ns}) || layout_->recovery_deadline.ns > 0;
  const Row* row = is_futile ? nullptr : table_.blocked_function(now);
  if (!is_futile && longest_wait_) {
    // A function that has only just failed must not hide a stuck key or server.
    for (const Row* each : table_.failing()) {
      if (holds_gate(*each) && (row == nullptr || (!is_stuck(*row) && is_stuck(*each)))) row = each;
    }
    if (row != nullptr && row->id.scope >= Scope::key) wait_for(*row, now);
  }
  const bool has_waited_briefly = now >= *due_at_ + kBriefWait;
  const bool is_over = longest_wait_ ? now >= *healed_at_ + *longest_wait_ &&
                                           (has_waited_briefly || !only_functions_)
                                     : has_waited_briefly;
  if (row != nullptr && is_over && longest_wait_ && is_stuck(*row)) {
    abandoned_ = describe(*row, now);
    abandoned_row_ = row->id;
  }
  const Gate before = std::exchange(gate_, row == nullptr || is_over ? Gate::open : Gate::closed);
  if ((before == Gate::closed) == (gate_ == Gate::closed)) return {};
  return Payload::make(HoldFinalReads{gate_ == Gate::closed});
}

// If the cluster can be accused, the rounds go on until the run ends.
Payload Recovers::end_round(Time now) {
  const bool is_early = !first_retry_ || now < *first_retry_ + kBriefWait;
  bool retries = false;
  for (const Row* row : table_.failing()) {
    if (needs_probe(*row, round_began_)) {
      wait_for(*row, now);
      retries = true;
    }
    // A single failure of a request that has worked is not worth quoting.
    retries |= is_early && row->fails_final_probe() && row->failures.size() == 1 &&
               row->successes > 0 && row->last.time >= round_began_ && !row->has_final_success;
  }
  if (needs_control_run()) return {};  // the run makes it, and asks again
  if (retries && !first_retry_) first_retry_ = now;
  waiting_.clear();
  previous_round_began_ = std::exchange(round_began_, now);
  return Payload::make(NextRound{retries && (longest_wait_ || is_early)});
}

// Returns whether the failures of a key or a server break the rules.
bool Recovers::must_work(const Row& row) const {
  const bool is_server = row.id.scope == Scope::server;
  if (only_functions_ || row.id.scope < Scope::key) return false;
  if (is_server && (row.call().is_answered || removed_.contains(row.id.server) || !longest_wait_))
    return false;
  if (!control_) return true;
  const std::vector<const Row*> usual = control_->failing();
  return std::none_of(usual.begin(), usual.end(), [&](const Row* same) {
    if (same->id.scope != row.id.scope || same->id.function != row.id.function) return false;
    if (!is_server) return same->is_lasting() || same->failures.size() > 2;
    return !same->call().is_answered && same->call().is_port_closed == row.call().is_port_closed &&
           (same->late_failures > 0 || (same->id.key.is_nil() && same->successes == 0));
  });
}

// Only the ordinary operations can clear a row that no probe will cover. Failures that begin later
// do not count, because among many keys some have always just failed.
bool Recovers::holds_gate(const Row& row) const {
  const auto client = in_rounds_.find(row.last.client);
  if (client != in_rounds_.end() && client->second.covers_keys) return false;
  return row.failures.size() >= 2 && row.failures.front() < *due_at_ && table_.is_retried(row) &&
         (row.successes > 0 || table_.has_responded(row.id.server)) && must_work(row);
}

// A redirected probe may since have succeeded at another server, so a server's row can be outdated.
bool Recovers::needs_probe(const Row& row, Time round_began) const {
  return row.fails_final_probe() && in_rounds_.contains(row.last.client) &&
         (row.id.scope == Scope::key || row.last.time >= round_began) && must_work(row);
}

// The run without faults doubles the cost, so work that has succeeded first gets time to resume.
void Recovers::wait_for(const Row& row, Time now) {
  needs_control_ |= longest_wait_ && now - *due_at_ >= seconds(row.successes > 0 ? 30 : 10);
}

void Recovers::take_control_run(const std::vector<OpRecord>& history, bool passes) {
  SIM_ASSERT(healed_at_ && !control_);
  const auto table = std::make_shared<Availability>();
  table->heal(*healed_at_);
  for (const OpRecord& record : history) table->take(record);
  control_ = table;
  control_passes_ = passes;
}

// A short wait, such as the shrinker's, needs a shorter streak.
bool Recovers::is_stuck(const Row& row) const {
  const Duration usual = Availability::kStuckSpan;
  return row.is_stuck_for(longest_wait_ && !only_functions_ ? std::min(usual, *longest_wait_ / 8)
                                                            : usual);
}

const Recovers::Row* Recovers::stuck_final_operation(Time now) const {
  for (const Row* row : table_.failing()) {
    const bool is_repeated =
        row->id.scope == Scope::function_of_client && row->last.time >= recently_before(now);
    if (is_stuck(*row) && (is_repeated || needs_probe(*row, previous_round_began_))) return row;
  }
  return nullptr;
}

std::vector<const ServerLayout*> Recovers::servers_with_faults() const {
  std::vector<const ServerLayout*> out;
  for (const ServerLayout& server : layout_->servers) {
    if (server.has_faults) out.push_back(&server);
  }
  return out;
}

// Returns whether the row's requests might succeed if the client sent them to `server`.
bool Recovers::is_untried_replica(const ServerLayout& server, const Row& row, Time since) const {
  const std::string& other = server.host.name;
  const std::string& refuser = row.call().servers.back();
  if (other == refuser || table_.has_failed_since(other, since)) return false;
  if (only_functions_) return is_replica_by_name(*layout_, server, refuser);
  // A client that sends only its other keys there knows the shards.
  const Row* key = table_.find({Scope::key, 0, "", row.id.function, row.call().key});
  if (key != nullptr && is_stuck(*key) && table_.has_sent(row.last.client, row.id.function, other))
    return false;
  return links_.is_peer(other, refuser) ||
         table_.find({Scope::server, 0, other, row.id.function}) != nullptr ||
         links_.has_port_for_clients(other);
}

Undecided Recovers::doubt_about(const Row& row, Time until) const {
  const check::NamedCall& call = row.call();
  const Time since = recently_before(call.is_probe ? row.last.time : until);
  if (!row.contacted_at || *row.contacted_at < since) {
    return other_explanation("no contact",
                             "the client contacts no server, so it may not reconnect");
  }
  if (row.id.scope == Scope::server && !undeclared_task_.empty()) {
    return other_explanation("removal", undeclared_task_ + " may have removed " + row.id.server +
                                            R"(, so set its "removes" to true or false)");
  }
  if (!call.is_answered || call.is_poll || (only_functions_ && call.f.starts_with("await")))
    return {};
  for (const ServerLayout& other : layout_->servers) {
    if (!is_untried_replica(other, row, since)) continue;
    return other_explanation("no failover",
                             call.servers.back() + " refuses it, but " + other.host.name +
                                 " may be the leader now, so the client may need to fail over");
  }
  return {};
}

// A key's very last error may be a follower's, so those of the other servers follow it.
std::string Recovers::last_errors(const Row& row) const {
  const auto quoted = [](const check::NamedCall& call) {
    std::string text = call.text;
    if (!call.servers.empty()) {
      text += (call.is_answered ? ", after a response from " : ", with no response from ") +
              call.servers.back();
    }
    return call.text.find(call.response) == text.npos ? text + " (" + call.response + ")" : text;
  };
  std::string out = "the last error was " + quoted(row.call());
  for (const ServerLayout& server : layout_->servers) {
    const Row* cell =
        table_.find({Scope::server, 0, server.host.name, row.id.function, row.id.key});
    if (row.id.scope == Scope::key && cell != nullptr && cell->is_lasting() &&
        cell->last.event != row.last.event)
      out += "; before it, " + quoted(cell->call());
  }
  return out;
}

StuckSymptom Recovers::describe(const Row& row, Time until) const {
  const check::NamedCall& call = row.call();
  const OpRecord& at = row.example;
  std::string subject = row.id.function;
  if (!row.id.key.is_nil()) subject += " of the key " + shortened(row.id.key.json(), 60);
  if (!row.id.server.empty()) subject += " at " + row.id.server;
  if (call.is_final && row.id.scope < Scope::key)
    subject =
        "the final " + subject + " of c" + std::to_string(row.last.client.value - servers_ + 1);
  const std::string reason = subject + " still fails " + approximate_duration(until - *healed_at_) +
                             " after the faults ended; " + last_errors(row);
  return {{std::string(kName), reason, at.event, at.time, at.client},
          call.is_answered ? row.id.function : "no_response",
          doubt_about(row, until),
          !call.is_answered && row.timeouts * 2 > row.failures.size()};
}

std::optional<StuckSymptom> Recovers::symptom(Time now) const {
  if (!healed_at_) return std::nullopt;
  const Row* row = stuck_final_operation(now);
  std::optional<StuckSymptom> out = abandoned_;
  if (!restarts_.empty()) {
    const FactEvent& at = restarts_.begin()->second;
    const std::string reason = servers_with_faults().at(at.node.value)->host.name +
                               " has restarted, but still does not listen on TCP port " +
                               std::to_string(at.fact.as<RestartProgress>().closed_port) + " " +
                               approximate_duration(now - *healed_at_) + " after the faults ended";
    out = {{std::string(kName), reason, at.event, at.time, at.node}, "closed_port"};
  } else if (!out && row != nullptr) {
    out = describe(*row, now);
  }
  if (out && table_.has_revived_since(recently_before(now))) {
    out->excuse = other_explanation(
        "slow", "other operations have only just recovered, so raise /liveness/grace");
  }
  return out;
}

}  // namespace

PropertyEntry recovers_property(const std::shared_ptr<const Layout>& layout) {
  return {std::string(Recovers::kName),
          "within some minutes after the faults, each function and key must work again, and "
          "each server must respond",
          PropertyKind::eventually,
          [layout](const ClusterPlan& plan) { return std::make_unique<Recovers>(layout, plan); }};
}

}  // namespace ordain::cluster
