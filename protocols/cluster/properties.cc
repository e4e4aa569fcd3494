#include "protocols/cluster/properties.h"

#include <algorithm>
#include <map>
#include <memory>
#include <set>
#include <utility>

#include "protocols/cluster/config.h"
#include "protocols/cluster/consistent.h"
#include "protocols/cluster/jobs/job.h"
#include "protocols/cluster/jobs/lone_command.h"
#include "protocols/cluster/judge_history.h"
#include "protocols/cluster/known_failures.h"
#include "protocols/cluster/messages.h"
#include "protocols/cluster/recovery/recovers.h"
#include "protocols/cluster/recovery/recovery_deadline.h"
#include "protocols/cluster/recovery/recovery_rule.h"
#include "protocols/cluster/unfinished_text.h"
#include "sim/base/text.h"
#include "sim/check/named_call.h"
#include "sim/check/verdict/recording.h"

namespace ordain::cluster {
namespace {

class ReportedByNodes final : public PropertyOf<ReportedByNodes> {
 public:
  explicit ReportedByNodes(std::string_view name) : name_(name) {}
  std::string_view name() const override { return name_; }
  std::vector<const FactType*> facts() const override { return {}; }
  void on_fact(const FactEvent& /*event*/, Report& /*report*/) override {}

 private:
  std::string_view name_;
};

// Tracks the servers that the restart policy has left down, which explain failing operations.
class DownServers {
 public:
  explicit DownServers(std::vector<std::string> names) : names_(std::move(names)) {}
  void take(const FactEvent& event) {
    if (event.fact.is<ServerStable>()) down_.erase(event.node);
    if (event.fact.is<ServerExited>() && !event.fact.as<ServerExited>().restarts &&
        event.node.value < names_.size()) {
      down_.insert(event.node);
    }
  }
  bool empty() const { return down_.empty(); }
  // Returns the symptom with such a server as its cause, or else with the advice.
  std::string explain(const std::string& symptom, const std::string& advice) const {
    if (down_.empty()) return symptom + "; " + advice;
    return names_[down_.begin()->value] + " refuses its damaged files and stays down, and " +
           symptom;
  }

 private:
  std::vector<std::string> names_;
  std::set<NodeId> down_;
};

// Checks that operations succeed: the required share of them, and again after the faults.
class Available final : public PropertyOf<Available> {
 public:
  static constexpr std::string_view kName = "available";

  Available(const ClusterPlan& plan, const std::vector<std::string>& servers, Duration deadline)
      : how_{.availability = plan.config_as<ScenarioConfig>().availability,
             .servers = plan.servers},
        down_(servers),
        deadline_(deadline, servers),
        rules_(plan.rules()) {}
  std::string_view name() const override { return kName; }
  std::vector<const FactType*> facts() const override {
    return fact_types<ServerExited, ServerStable, FaultsEnded, DeadlinePassed, RestartProgress>();
  }
  void on_fact(const FactEvent& event, Report& /*report*/) override {
    down_.take(event);
    deadline_.take(event);
  }
  bool wants_operations() const override { return true; }
  bool measures_time() const override { return !how_.availability.zero(); }
  void on_operation(const OpRecord& record, Report& /*report*/) override {
    recording_.add(record);
    if (healed_ && !std::exchange(has_late_record_, true)) table_.heal(record.time);
    table_.take(record);
  }
  void on_heal(const std::vector<NodeId>& core) override {
    healed_ = true;
    deadline_.require_only(core);
  }
  void finish(Report& report) override {
    if (!report.violations().empty()) return;
    const check::History history = recording_.history(how_);
    recording_.report(judge_test(check::verdict::TestRule::availability, history), kName, report);
    if (down_.empty()) recording_.report(deadline_.judge(history), kName, report);
    if (!healed_ || !report.undecided().empty() || !report.violations().empty()) return;
    table_.fail_open_operations();
    const std::string objection = objection_to_recovery(table_, how_.servers, rules_);
    if (objection.empty()) return;
    report.object({VerdictRule::recovery, objection});
    report.undecided(
        kName,
        down_.explain(objection,
                      "if the servers are only slow, raise the cluster file's \"recovery\""
                      "; a \"recovery_deadline\" makes this a violation"),
        UndecidedKind::too_few_results);
  }

 private:
  HistoryCheck how_;
  DownServers down_;
  RecoveryDeadline deadline_;
  EngineRules rules_;
  check::verdict::Recording recording_;
  Availability table_{Availability::PlainRefusal::failure};
  bool healed_ = false, has_late_record_ = false;
};

// Keeps the run going until the final reads are over and restarted servers listen again. A client
// may hang by its own fault, and a recovery may be slow, so this goal is never violated.
class ClientsFinish final : public PropertyOf<ClientsFinish> {
 public:
  static constexpr std::string_view kName = "clients_finish";

  ClientsFinish(const ClusterPlan& plan, std::vector<std::string> servers)
      : first_(plan.servers),
        clients_(plan.clients),
        servers_(std::move(servers)),
        down_(servers_) {}
  std::string_view name() const override { return kName; }
  PropertyKind kind() const override { return PropertyKind::eventually; }
  std::vector<const FactType*> facts() const override {
    return fact_types<ClientExited, RestartProgress, ServerExited, ServerStable, RoundEnded>();
  }
  void on_fact(const FactEvent& event, Report& /*report*/) override {
    down_.take(event);
    if (event.fact.is<RoundEnded>()) {
      waiting_.insert(event.node.value - first_);
    } else if (event.fact.is<RestartProgress>()) {
      restarts_[event.node] = event.fact.as<RestartProgress>().closed_port;
    } else if (event.fact.is<ServerExited>() && event.fact.as<ServerExited>().restarts) {
      unstable_.insert(event.node);
    } else if (event.fact.is<ServerExited>() || event.fact.is<ServerStable>()) {
      unstable_.erase(event.node);
      if (event.fact.is<ServerExited>()) restarts_.erase(event.node);
    } else {
      exited_.insert(event.node.value - first_);
      for (const auto& [node, port] : restarts_) {
        if (healed_ && port != 0 && node.value < servers_.size())
          late_server_ = servers_[node.value];
      }
    }
  }
  bool wants_operations() const override { return true; }
  void on_operation(const OpRecord& record, Report& /*report*/) override {
    const uint32_t client = record.client.value - first_;
    waiting_.erase(client);
    if (check::named_call(record.op)->is_final) {
      FinalReads& reads = final_reads_[client];
      reads.is_open = record.op.phase == OpPhase::invoke;
      reads.ended += reads.is_open ? 0 : 1;
      if (reads.is_open) reads.last = record;
      if (reads.ended == 0) reads.first = record;
    }
    if (record.op.phase == OpPhase::ok) {
      has_success_ = true;
      failures_.erase(client);
    } else if (record.op.phase != OpPhase::invoke) {
      ++failures_[client].attempts;
      failures_[client].last = record.op;
    }
  }
  void on_heal(const std::vector<NodeId>& core) override {
    healed_ = true;
    const auto is_stopped = [&](NodeId node) {
      return std::find(core.begin(), core.end(), node) == core.end();
    };
    std::erase_if(restarts_, [&](const auto& entry) { return is_stopped(entry.first); });
    std::erase_if(unstable_, is_stopped);
  }
  std::string pending() const override {
    if (std::string server = pending_restart(); !server.empty()) return server;
    const uint32_t client = first_running_client();
    return client < clients_ ? "c" + std::to_string(client + 1) + " has not exited" : "";
  }
  std::string progress(Time /*now*/) const override { return pending(); }
  void finish(Report& report) override {
    report.decided(kName);  // drops the general advice to raise the bound
    name_late_server(report);
    if (!healed_ || pending().empty()) return;
    if (const std::string server = pending_restart(); !server.empty()) {
      return report.undecided("becomes_ready", server + "; read its log");
    }
    report.undecided(kName, why_running(first_running_client()));
  }

 private:
  // A client's operations since its last success.
  struct Failures {
    uint64_t attempts = 0;
    OpEvent last{};
  };

  struct FinalReads {
    uint64_t ended = 0;
    bool is_open = false;
    OpRecord first{}, last{};  // invocations
  };

  // Returns "" unless the client was still busy with its final reads when the run ended.
  std::string slow_final_reads(uint32_t client) const {
    const auto found = final_reads_.find(client);
    if (found == final_reads_.end()) return "";
    const FinalReads& reads = found->second;
    if (!reads.is_open && reads.last.time - reads.first.time < seconds(30)) return "";
    const check::NamedCall& call = *check::named_call(reads.last.op);
    return "the final reads of c" + std::to_string(client + 1) + " ran out of time at the " +
           call.f + (call.key.is_nil() ? "" : " of the key " + shortened(call.key.json(), 60)) +
           ", after " + std::to_string(reads.ended) + " had ended";
  }

  // Prefers a client that does not just wait for the others.
  uint32_t first_running_client() const {
    for (uint32_t i = 0; i < clients_; ++i) {
      if (!exited_.contains(i) && !waiting_.contains(i)) return i;
    }
    uint32_t client = 0;
    while (exited_.contains(client)) ++client;
    return client;
  }

  // A correct client may repeat a final read until it succeeds, so its errors explain the wait.
  std::string why_running(uint32_t client) const {
    const std::string exit_rule =
        "a client must exit after it reads the line \"final\" from standard input";
    const auto found = failures_.find(client);
    if (found == failures_.end() || found->second.attempts == 1) {
      if (const std::string slow = slow_final_reads(client); !slow.empty()) {
        return down_.explain(
            slow,
            "if the servers are only slow, raise /liveness/bound, or the cluster "
            "file's \"recovery\" if they need time to settle; requests need timeouts");
      }
      return down_.explain(pending(), exit_rule + ", and its requests need timeouts");
    }
    const check::NamedCall& call = *check::named_call(found->second.last);
    const std::string error = "; the last error was " + call.text;
    if (!has_success_) {
      return down_.explain(
          "no operation succeeded" + error,
          "check the host name and port that the clients use, and the servers' logs");
    }
    if (call.is_final) {
      return down_.explain(
          "the final reads of c" + std::to_string(client + 1) + " keep failing" + error,
          "read the servers' logs");
    }
    return down_.explain(pending() + ", and its last " + std::to_string(found->second.attempts) +
                             " operations did not succeed" + error,
                         exit_rule);
  }

  // Adds the likely cause to a history that is undecided.
  void name_late_server(Report& report) const {
    const Undecided cause = report.undecided_cause();
    if (cause.property != kConsistent || (late_server_.empty() && down_.empty())) return;
    report.decided(kConsistent);
    report.undecided(
        kConsistent,
        down_.explain(cause.reason, late_server_ + " was not listening yet at the final reads, so "
                                                   "raise the cluster file's \"recovery\""),
        cause.kind);
  }

  std::string pending_restart() const {
    if (!unstable_.empty()) {
      const uint32_t node = unstable_.begin()->value;
      return (node < servers_.size() ? servers_[node] : "a server") +
             " has not stayed up since it exited";
    }
    for (const auto& [node, port] : restarts_) {
      if (port == 0 || node.value >= servers_.size()) continue;
      return servers_[node.value] + " has not accepted connections on TCP port " +
             std::to_string(port) + " since its restart";
    }
    return "";
  }

  uint32_t first_, clients_;
  std::vector<std::string> servers_;
  DownServers down_;
  std::map<NodeId, uint16_t> restarts_;
  std::set<uint32_t> exited_, waiting_;
  std::set<NodeId> unstable_;
  std::string late_server_;  // that was still restarting when a client exited
  std::map<uint32_t, Failures> failures_;
  std::map<uint32_t, FinalReads> final_reads_;
  bool has_success_ = false;
  bool healed_ = false;
};

PropertyEntry reported_by_nodes(const char* name, const char* about) {
  return {name, about, PropertyKind::always,
          [name](const ClusterPlan&) { return std::make_unique<ReportedByNodes>(name); }};
}

}  // namespace

std::vector<PropertyEntry> cluster_properties(const std::shared_ptr<const Layout>& layout,
                                              const std::vector<std::string>& servers) {
  const PropertyEntry becomes_ready = reported_by_nodes(
      "becomes_ready", "every server must become ready, and the set-up must succeed");
  if (layout->has_job) {
    std::vector<PropertyEntry> out = job_properties(layout);
    out.insert(out.end(), {becomes_ready, forbidden_log_property()});
    if (layout->is_lone_command)
      out.push_back(reported_by_nodes(kExitsWith0, "the command must exit with 0 in time"));
    return out;
  }
  return {
      consistent_property(layout),
      {"no_crash", "a server exits only as its role allows, and a client only with 0",
       PropertyKind::always,
       [layout](const ClusterPlan&) { return known_failure_counter("no_crash", layout); }},
      becomes_ready,
      reported_by_nodes("well_formed", "clients must print only operations that fit the model"),
      {std::string(ClientsFinish::kName),
       "clients must exit and restarted servers must listen; otherwise the run is undecided",
       PropertyKind::eventually,
       [servers](const ClusterPlan& plan) {
         return std::make_unique<ClientsFinish>(plan, servers);
       }},
      forbidden_log_property(),
      {std::string(Available::kName),
       "the share `availability` of the operations must succeed; if they still fail after healing, "
       "the run is undecided",
       PropertyKind::always,
       [servers, layout](const ClusterPlan& plan) {
         return std::make_unique<Available>(plan, servers, layout->recovery_deadline);
       }},
      recovers_property(layout)};
}

}  // namespace ordain::cluster
