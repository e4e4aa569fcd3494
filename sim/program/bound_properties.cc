#include "sim/program/bound_properties.h"

#include <algorithm>

#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/check/conclusion/rules.h"
#include "sim/check/named_call.h"
#include "sim/core/file_report.h"
#include "sim/core/harness_failure.h"
#include "sim/program/page_cache.h"
#include "sim/run/export/event_text.h"
#include "sim/run/measure.h"
#include "sim/run/run_bound.h"
#include "sim/scenario/additions.h"

namespace ordain::hosting {
namespace {

std::string reported_text(const std::string& fact, uint64_t times) {
  // Ordain derives these facts from those that the handouts name.
  static const std::map<std::string, std::string> derived{
      {"term_advanced", R"("term")"},
      {"became_candidate", R"("voted" for themselves)"},
      {"snapshot_taken", R"("snapshot" for one that they took)"},
      {"snapshot_installed", R"("snapshot" for one that they installed)"},
      {"snapshot_loaded", R"("snapshot" for one that they loaded)"}};
  return "the servers reported " + (derived.contains(fact) ? derived.at(fact) : to_json(fact)) +
         " " + count(times, "time");
}

// Places the violation at the end, because no single event is to blame.
Violation of_whole_run(std::string_view property, std::string reason, const RunResult& result) {
  return {std::string(property), std::move(reason), result.events - 1, result.virtual_time,
          kNoNode};
}

// A campaign tolerates such a run, but a lab's test demands progress of each.
bool is_blocked_by_faults(const RunResult& result) {
  return result.violations.empty() && result.undecided.empty() && !result.core.empty() &&
         !result.faults.empty() && result.operations.ok == result.liveness.ok_operations;
}

class MakesProgress final : public PropertyOf<MakesProgress, RunBound> {
 public:
  MakesProgress(Minimums least, bool in_search, IsReported is_reported)
      : least_(std::move(least)), in_search_(in_search), achieved_(is_reported) {}

  std::string_view name() const override { return kProgressProperty; }
  void on_event(const TraceEvent& event, const Groups& /*groups*/) override {
    achieved_.take(event);
  }
  void check_counts(const EndedRun& run, Report& report) const override {
    if (in_search_ && least_.ok == 0 && least_.ok_share.zero() && least_.facts.empty()) return;
    if (const auto missed = achieved_.shortfall(least_, &run.groups))
      report.add(of_whole_run(name(), missed->reason, run.result), missed->signature);
  }
  void check_ending(const EndedRun& run, Report& report) const override {
    if (std::string reason = why_stuck(run); !reason.empty())
      report.add(of_whole_run(name(), std::move(reason), run.result), "stuck");
  }

 private:
  // Returns "" unless the servers have kept another property from being decided.
  std::string why_stuck(const EndedRun& run) const {
    const Undecided& cause = run.result.undecided_cause;
    if (cause.gave_up()) return "";
    const bool is_cluster = run.groups.subject() == TestSubject::cluster;
    for (const VerdictReason& objection : run.result.objections) {
      if (row_of(objection.rule).lack == RunLack::recovery && (in_search_ || is_cluster))
        return objection.text;
    }
    // The clients and the admin tasks are the teacher's, so a server has kept them waiting.
    if (is_cluster && is_listed(cause.property, {"becomes_ready", "clients_finish",
                                                 "maintenance_finishes", "recovers"}))
      return cause.reason;
    if (is_cluster && !in_search_ && is_blocked_by_faults(run.result))
      return "no operation succeeded before the faults ended";
    const bool is_of_clients = cause.property == "operations_succeed";
    if (is_of_clients && run.groups[0].clients == 0) return "";
    if (cause.kind == UndecidedKind::too_few_results) return in_search_ ? "" : cause.reason;
    if (cause.kind != UndecidedKind::still_progressing) return "";
    if (!is_of_clients) return cause.reason;
    return "at " + format_seconds(run.result.virtual_time.ns) +
           ", after the faults had ended, a client's request was still unanswered or kept failing";
  }

  Minimums least_;
  bool in_search_;
  Achievements achieved_;
};

// An amount that only grows, and the event at which it passed its limit.
class LimitedAmount {
 public:
  uint64_t value() const { return value_; }
  void raise_to(uint64_t value, uint64_t most, const TraceEvent& event, NodeId node) {
    constexpr size_t kWitnesses = 3;
    if (value <= value_) return;
    value_ = value;
    most_ = most;
    if (excess_.node.valid()) return;
    if (value > most) {
      excess_.event = event.number;
      excess_.time = event.time;
      excess_.node = node;
    } else if (event.kind == EventKind::fact && most - value < kWitnesses) {
      excess_.witnesses.push_back(event.number);
    }
  }
  void check(const std::string& signature, const std::string& clause, const std::string& remark,
             Report& report) const {
    if (value_ <= most_) return;
    Violation violation = excess_;
    violation.reason = clause + ", and the limit is " + std::to_string(most_) + remark;
    report.add(std::move(violation), signature);
  }

 private:
  uint64_t value_ = 0, most_ = 0;
  Violation excess_{kLimitsProperty, "", 0, {}, kNoNode};
};

class KeepsLimits final : public PropertyOf<KeepsLimits, RunBound> {
 public:
  KeepsLimits(Maximums most, const ClusterPlan& plan, const BoundsHarness& harness)
      : most_(std::move(most)), workload_(plan.workload), rules_(plan.rules()), harness_(harness) {}

  std::string_view name() const override { return kLimitsProperty; }
  void on_event(const TraceEvent& event, const Groups& groups) override {
    traffic_.take(event, groups);
    if (most_.messages)
      messages_.raise_to(traffic_.servers.total, *most_.messages, event, event.node);
    for (const auto& [fact, most] : most_.facts) {
      if (event.kind == EventKind::fact && event.fact.type->name == fact)
        facts_[fact].raise_to(facts_[fact].value() + 1, most, event, event.node);
    }
    if (most_.stable_latency && event.kind == EventKind::operation)
      history_.push_back({event.op, event.node, event.time, event.number});
    if (!most_.disk_bytes || !event.files) return;
    for (const FileReport& files : *event.files)
      disk_bytes_.raise_to(synced_bytes(files), *most_.disk_bytes, event, files.node);
  }

  void check_counts(const EndedRun& run, Report& report) const override {
    const uint64_t sent = traffic_.servers.total;
    messages_.check("messages", "the servers sent " + count(sent, "message"), commonest_message(),
                    report);
    const uint64_t operations = std::max<uint64_t>(run.result.operations.invoked, 1);
    const auto each = static_cast<Hundredths>((sent * 100 + operations - 1) / operations);
    if (most_.messages_per_operation && each > *most_.messages_per_operation) {
      const std::string reason = "the servers sent " + hundredths_text(each) +
                                 " messages per operation, and the limit is " +
                                 hundredths_text(*most_.messages_per_operation) +
                                 commonest_message();
      report.add(of_whole_run(name(), reason, run.result), "messages_per_operation");
    }
    for (const auto& [fact, times] : facts_)
      times.check("facts/" + fact, reported_text(fact, times.value()), "", report);
    disk_bytes_.check("disk_bytes", "a server's files had " + count(disk_bytes_.value(), "byte"),
                      "", report);
    if (!most_.stable_latency) return;
    const StaleRead stale = harness_.stalest_read(workload_, history_);
    if (stale.age <= *most_.stable_latency) return;
    const std::string reason = run.groups.name(stale.read.client) + "'s read lacked the element " +
                               stale.element + ", " + format_seconds(stale.age.ns) +
                               " after it was acknowledged, and the limit is " +
                               format_duration(*most_.stable_latency);
    Violation violation{kLimitsProperty, reason, stale.read.event, stale.read.time,
                        stale.read.client};
    violation.witnesses = {stale.acknowledgement};
    report.add(std::move(violation), "stable_latency");
  }

  void check_ending(const EndedRun& run, Report& report) const override {
    const Undecided& cause = run.result.undecided_cause;
    if (!cause.gave_up() || cause.kind == UndecidedKind::out_of_memory ||
        cause.signature == HarnessFailure::kSignature)
      return;
    std::string reason = cause.text();
    if (cause.kind == UndecidedKind::event_limit) {
      reason = "the run reached its limit of " + count(run.limits.events, "event") + " at " +
               format_seconds(run.result.virtual_time.ns) + commonest_message();
    }
    report.add(of_whole_run(name(), reason, run.result), "given up");
  }

 private:
  // Returns the size of the node's synced files if the calls end with a sync, and otherwise 0.
  uint64_t synced_bytes(const FileReport& files) {
    PageCache& cache = disks_[files.node];
    if (files.disk)
      cache = PageCache({.file_system = FileSystem::only_synced, .rules = rules_}, *files.disk);
    FileChangeRecord record{0, files.calls};
    for (FileChange& call : record.changes) {  // a report has only the first bytes
      if (call.kind == FileChangeKind::write || call.kind == FileChangeKind::adopt)
        call.data.resize(std::exchange(call.size, 0));
    }
    cache.apply(record);
    if (files.calls.empty() || !files.calls.back().is_sync()) return 0;
    uint64_t bytes = 0;
    for (const auto& [number, inode] : cache.on_disk().inodes) bytes += inode.contents.size;
    return bytes;
  }

  std::string commonest_message() const {
    const auto [type, times] = traffic_.servers.most_frequent();
    if (times == 0) return "";
    return "; the most frequent message is " + to_json(type) + " (" + count(times, "time") + ")";
  }

  Maximums most_;
  std::string workload_;
  EngineRules rules_;
  BoundsHarness harness_;
  MessageTraffic traffic_;
  LimitedAmount messages_, disk_bytes_;
  std::map<std::string, LimitedAmount> facts_;
  std::map<NodeId, PageCache> disks_;
  std::vector<OpRecord> history_;
};

void add_bound_properties(const Bounds& bounds, const BoundsHarness& harness, Additions& out) {
  if (bounds.progress) {
    out.properties.push_back(
        {kProgressProperty, "the run reaches the test's minimums", PropertyKind::always,
         [least = *bounds.progress, in_search = bounds.in_search, harness](const ClusterPlan&) {
           return std::make_unique<MakesProgress>(least, in_search, harness.is_reported);
         }});
  }
  if (bounds.limits) {
    out.properties.push_back({kLimitsProperty, "the run stays within the test's maximums",
                              PropertyKind::always,
                              [most = *bounds.limits, harness](const ClusterPlan& plan) {
                                return std::make_unique<KeepsLimits>(most, plan, harness);
                              }});
  }
}

void check_bounded_facts(const std::string& pointer, const FactCounts& counts,
                         const std::vector<const FactType*>& facts, std::vector<Problem>& out) {
  std::vector<std::string> known;
  known.reserve(facts.size());
  for (const FactType* type : facts) known.emplace_back(type->name);
  for (const auto& [name, times] : counts) {
    if (is_listed(name, known)) continue;
    out.push_back({pointer + pointer_step(name), "unknown fact " + to_json(shortened(name, 60)),
                   "one of: " + join(known, ", "), did_you_mean(name, known)});
  }
}

}  // namespace

void Achievements::take(const TraceEvent& event) {
  if (event.kind == EventKind::fact) ++facts_[std::string(event.fact.type->name)][event.node];
  if (event.kind != EventKind::operation) return;
  if (const auto* call = check::named_call(event.op); call && call->tests_recovery) return;
  invoked_ += event.op.phase == OpPhase::invoke ? 1 : 0;
  ok_ += event.op.phase == OpPhase::ok ? 1 : 0;
}

std::optional<Achievements::Shortfall> Achievements::shortfall(const Minimums& least,
                                                               const Groups* groups) const {
  const std::string succeeded =
      std::to_string(ok_) + " of " + count(invoked_, "operation") + " succeeded, and ";
  if (ok_ < least.ok)
    return Shortfall{"ok", succeeded + "at least " + std::to_string(least.ok) + " must"};
  if (const Ratio share = least.ok_share; ok_ * share.den < invoked_ * share.num) {
    const std::string needed = share.num == share.den ? "all" : "at least " + format_ratio(share);
    return Shortfall{"ok_share", succeeded + needed + " must"};
  }
  for (const auto& [fact, fewest] : least.facts) {
    auto by_node = facts_.contains(fact) ? facts_.at(fact) : std::map<NodeId, uint64_t>();
    uint64_t times = 0;
    for (const auto& [node, own] : by_node) times += own;
    if (times >= fewest) continue;
    std::vector<std::string> parts;
    for (const NodeId server : groups != nullptr ? groups->servers() : std::vector<NodeId>())
      parts.push_back(groups->name(server) + ": " + std::to_string(by_node[server]));
    const std::string each = parts.size() < 2 || times == 0 ? "" : " (" + join(parts, ", ") + ")";
    return Shortfall{"facts/" + fact, reported_text(fact, times) + each + ", and the minimum is " +
                                          std::to_string(fewest)};
  }
  const auto is_reported = [&](const auto& entry) { return is_reported_(entry.first); };
  if (ok_ > 0 || std::any_of(facts_.begin(), facts_.end(), is_reported)) return std::nullopt;
  return Shortfall{"idle", "no operation succeeded, and the servers reported no fact"};
}

void support_bounds(const BoundsHarness& harness, Protocol& protocol) {
  const auto own = dynamic_cast<const TableWithAdditions&>(*protocol.config).additions;
  protocol.config = std::make_shared<TableWithAdditions>(
      *protocol.config, [own, harness](const ClusterPlan& plan) {
        Additions out = own(plan);
        if (const auto bounds = harness.bounds_of(plan))
          add_bound_properties(*bounds, harness, out);
        return out;
      });
  protocol.cluster_settings.emplace_back("bounds");
  protocol.check_config = [check = protocol.check_config, usual = protocol.facts, own,
                           harness](const ClusterPlan& plan) {
    std::vector<Problem> out = check(plan);
    const auto bounds = harness.bounds_of(plan);
    if (!bounds) return out;
    std::vector<const FactType*> facts = own(plan).facts;
    facts.insert(facts.end(), usual.begin(), usual.end());
    const Maximums most = bounds->limits.value_or(Maximums{});
    check_bounded_facts("/bounds/progress/facts", bounds->progress.value_or(Minimums{}).facts,
                        facts, out);
    check_bounded_facts("/bounds/limits/facts", most.facts, facts, out);
    if (most.stable_latency && harness.stalest_read == nullptr)
      out.push_back({"/bounds/limits/stable_latency", "this needs --bin", "", "remove this key"});
    return out;
  };
}

}  // namespace ordain::hosting
