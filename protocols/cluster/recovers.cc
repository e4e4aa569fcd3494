#include "protocols/cluster/recovers.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "protocols/cluster/failure_streaks.h"
#include "protocols/cluster/messages.h"
#include "sim/base/quirks/program_tests.h"
#include "sim/base/text.h"
#include "sim/check/named_call.h"
#include "sim/check/recovery_property.h"
#include "sim/run/export/event_text.h"

namespace ordain::cluster {
namespace {

// Evidence of this age is still current. It covers several pauses and timeouts of a client.
constexpr Duration kRecently = seconds(60);

Time recently_before(Time time) { return Time{time.ns - kRecently.ns}; }

// Returns whether a client could use either server: db1 and db2, or a primary and its replica.
bool are_alternatives(const ServerLayout& a, const ServerLayout& b) {
  const auto role = [](const std::string& name) {
    return name.substr(0, name.find_last_not_of("0123456789") + 1);
  };
  return role(a.host.name) == role(b.host.name) ||
         (a.ready_port != 0 && a.ready_port == b.ready_port) ||
         (!a.program.empty() && a.program == b.program);
}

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
        is_on_(!plan.rules().has(quirk::stuck_clusters_undecided)) {}
  std::string_view name() const override { return kName; }
  std::vector<const FactType*> facts() const override {
    return fact_types<FinalReadsDue, ClientExited, RestartProgress, MaintenanceStatus>();
  }
  void on_fact(const FactEvent& event, Report& /*report*/) override {
    if (event.fact.is<FinalReadsDue>()) {
      if (!due_at_) due_at_ = event.time;
    } else if (event.fact.is<ClientExited>()) {
      exited_.insert(event.node);
      streaks_.forget(event.node);
    } else if (event.fact.is<MaintenanceStatus>()) {
      const auto status = event.fact.as<MaintenanceStatus>();
      has_unfinished_maintenance_ = status.busy || status.problem == MaintenanceProblem::unfinished;
    } else if (event.fact.as<RestartProgress>().closed_port == 0) {
      restarts_.erase(event.node);
    } else if (event.node.value < servers_) {
      restarts_.insert_or_assign(event.node, event);
    }
  }
  bool wants_operations() const override { return is_on_; }
  void on_operation(const OpRecord& record, Report& /*report*/) override { streaks_.take(record); }
  std::string pending() const override {
    return is_on_ && exited_.size() < clients_ ? "a client is running" : "";
  }
  // Only the run can tell whether a symptom is a violation.
  std::string progress(Time /*now*/) const override { return pending(); }
  void finish(Report& report) override { report.decided(kName); }

  Payload take_notice(Time now, std::optional<Duration> longest_wait) override;
  bool needs_more_time(Time now) const override {
    return gate_ == Gate::closed || !restarts_.empty() ||
           (due_at_ && streaks_.has_trouble_since(*due_at_, now));
  }
  std::optional<StuckSymptom> symptom(Time now) const override;
  bool has_seen_timeout() const override { return streaks_.has_timeout(); }

 private:
  enum class Gate : uint8_t { not_reached, closed, open };  // before the final reads

  std::vector<const ServerLayout*> servers_with_faults() const;
  StuckSymptom describe(const FailureStreak& streak, Time until) const;
  Undecided doubt_about_client(const FailureStreak& streak, Time until) const;

  std::shared_ptr<const Layout> layout_;
  uint32_t servers_, clients_;
  bool is_on_;
  FailureStreaks streaks_;
  std::optional<Time> healed_at_, due_at_;
  Gate gate_ = Gate::not_reached;
  std::optional<StuckSymptom> abandoned_;  // for which the final reads no longer wait
  std::map<NodeId, FactEvent> restarts_;   // of the servers that do not listen yet
  std::set<NodeId> exited_;
  bool has_unfinished_maintenance_ = false;
};

Payload Recovers::take_notice(Time now, std::optional<Duration> longest_wait) {
  constexpr Duration kBriefWait = seconds(20), kShortestSilence = seconds(2);
  if (!healed_at_) streaks_.heal(healed_at_.emplace(now));
  if (!due_at_ || gate_ == Gate::open) return {};
  // Clients may stop at their time limit. A deadline has passed by now, and needs no more time.
  const Duration silence = kShortestSilence + (now - *due_at_) / 4;
  const bool is_futile =
      streaks_.is_idle_since(Time{now.ns - silence.ns}) || layout_->recovery_deadline.ns > 0;
  const FailureStreak* streak = is_futile ? nullptr : streaks_.blocking(now);
  const bool is_over =
      now >= *due_at_ + kBriefWait && (!longest_wait || now >= *healed_at_ + *longest_wait);
  if (streak != nullptr && is_over && longest_wait && streak->is_long())
    abandoned_ = describe(*streak, now);
  const Gate before =
      std::exchange(gate_, streak == nullptr || is_over ? Gate::open : Gate::closed);
  if ((before == Gate::closed) == (gate_ == Gate::closed)) return {};
  return Payload::make(HoldFinalReads{gate_ == Gate::closed});
}

std::vector<const ServerLayout*> Recovers::servers_with_faults() const {
  std::vector<const ServerLayout*> out;
  for (const ServerLayout& server : layout_->servers) {
    if (server.has_faults) out.push_back(&server);
  }
  return out;
}

Undecided Recovers::doubt_about_client(const FailureStreak& streak, Time until) const {
  const check::NamedCall& call = *check::named_call(streak.last.op);
  const Time since = recently_before(until);
  if (!streak.contacted_at || *streak.contacted_at < since) {
    return other_explanation("no contact",
                             "the client contacts no server, so it may not reconnect");
  }
  // Such an operation waits for a state of just this server.
  if (!call.is_answered || call.f.starts_with("await")) return {};
  for (const ServerLayout& refuser : layout_->servers) {
    if (refuser.host.name != call.servers.back()) continue;
    for (const ServerLayout& other : layout_->servers) {
      if (!are_alternatives(refuser, other) || streaks_.has_failed_since(other.host.name, since))
        continue;
      return other_explanation("no failover",
                               refuser.host.name + " refuses it, but " + other.host.name +
                                   " may be the leader now, so the client may need to fail over");
    }
  }
  return {};
}

StuckSymptom Recovers::describe(const FailureStreak& streak, Time until) const {
  const check::NamedCall& call = *check::named_call(streak.last.op);
  const OpRecord& at = streak.example;
  const std::string client = "c" + std::to_string(streak.last.client.value - servers_ + 1);
  const std::string subject =
      call.is_final ? "the final " + streak.function + " of " + client : streak.function;
  const std::string server =
      call.servers.empty()
          ? ""
          : (call.is_answered ? ", after a response from " : ", with no response from ") +
                call.servers.back();
  const std::string reason = subject + " still fails " + approximate_duration(until - *healed_at_) +
                             " after the faults ended; the last error was " + call.text + server;
  return {{std::string(kName), reason, at.event, at.time, at.client},
          call.is_answered ? streak.function : "no_response",
          doubt_about_client(streak, until),
          !call.is_answered && streak.timeouts * 2 > streak.failures};
}

std::optional<StuckSymptom> Recovers::symptom(Time now) const {
  if (!healed_at_) return std::nullopt;
  const FailureStreak* streak = streaks_.repeated_final(recently_before(now));
  std::optional<StuckSymptom> out = abandoned_;
  if (!restarts_.empty()) {
    const FactEvent& at = restarts_.begin()->second;
    const std::string reason = servers_with_faults().at(at.node.value)->host.name +
                               " has restarted, but still does not listen on TCP port " +
                               std::to_string(at.fact.as<RestartProgress>().closed_port) + " " +
                               approximate_duration(now - *healed_at_) + " after the faults ended";
    out = {{std::string(kName), reason, at.event, at.time, at.node}, "closed_port"};
  } else if (!out && streak != nullptr) {
    out = describe(*streak, now);
  }
  if (out && has_unfinished_maintenance_) {
    out->excuse = other_explanation("maintenance", "an admin task has not finished");
  } else if (out && streaks_.has_revived_since(recently_before(now))) {
    out->excuse = other_explanation(
        "slow", "other operations have only just recovered, so raise /liveness/grace");
  }
  return out;
}

}  // namespace

PropertyEntry recovers_property(const std::shared_ptr<const Layout>& layout) {
  return {std::string(Recovers::kName),
          "within some minutes after the faults, each kind of operation must succeed again, and "
          "restarted servers must listen",
          PropertyKind::eventually,
          [layout](const ClusterPlan& plan) { return std::make_unique<Recovers>(layout, plan); }};
}

}  // namespace ordain::cluster
