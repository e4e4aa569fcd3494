// The grace period of a cluster, and the verdict on one that does not recover in it.
#include <algorithm>
#include <set>
#include <utility>

#include "sim/check/job_judge.h"
#include "sim/check/recovery_property.h"
#include "sim/check/sanitizer_violation.h"
#include "sim/disk/disk_effect.h"
#include "sim/run/run.h"

namespace ordain {
namespace {

// Job queues and lease holders notice a dead peer only after some minutes.
constexpr Duration kClusterGrace = seconds(300);
constexpr char kHangAfterDiskError[] = "disk hang";  // a signature

Duration cluster_grace(const RunSpec& spec) {
  return spec.liveness.grace > Duration{} ? spec.liveness.grace : kClusterGrace;
}

RecoveryProperty* recovery_property(const Monitor& monitor) {
  for (const auto& property : monitor.of(0).properties()) {
    if (auto* found = dynamic_cast<RecoveryProperty*>(property.get())) return found;
  }
  return nullptr;
}

bool are_servers_up(const World& world) {
  const auto& servers = world.groups().servers();
  return std::all_of(servers.begin(), servers.end(), [&](NodeId id) { return world.is_up(id); });
}

bool has_injected_faults(const World& world) {
  const auto& counts = world.fault_counts();  // settings cause faults too
  return !world.struck().empty() || world.messages().lost > 0 || counts.contains("stall") ||
         counts.contains(kDiskError) || counts.contains(kStuckWrite);
}

// Returns whether faults may have interrupted a working cluster, whose servers are up again.
bool may_recover(const World& world, const RunResult& result) {
  return has_injected_faults(world) && result.operations.ok > result.liveness.ok_operations &&
         are_servers_up(world);
}

void pass_sockets(const World& world, RecoveryProperty& property) {
  for (NodeId node(0); node.value < world.groups()[0].size; ++node.value) {
    const auto sockets = world.table(node).sockets_used(world.slot(node));
    if (sockets) property.take_sockets(world.groups().name(node), *sockets);
  }
}

RunSpec control_spec(RunSpec spec) {
  spec.faults.clear();
  spec.swarm = {};
  spec.story = nullptr;
  spec.overrides = nullptr;
  const LinkConfig link = spec.network.all;
  spec.network = {};
  spec.network.all.delay = link.delay;
  spec.network.all.fifo = link.fifo;
  spec.disk = {};
  GroupSpec& group = spec.group();
  group.properties.resize(group.properties.size() - group.listeners);
  return spec;
}

// A sanitizer's report in a repetition of a run fails that run too; see Run::finish().
void keep_sanitizer_report(const std::vector<Violation>& repeated, const std::string& difference,
                           RunResult& out) {
  const auto found = std::find_if(repeated.begin(), repeated.end(), is_sanitizer_report);
  if (found == repeated.end()) return;
  out.violations = {*found};
  out.violations.front().reason.insert(0, "in a rerun without " + difference + ", ");
}

void make_control_run(const RunSpec& with_faults, RunResult& out, RecoveryProperty& property) {
  const RunSpec spec = control_spec(with_faults);
  RunOptions options;
  options.record_history = true;
  Run control(spec, out.seed, options);
  while (control.step()) {
  }
  pass_sockets(control.world(), property);
  const RunResult result = control.finish();
  keep_sanitizer_report(result.violations, "faults", out);
  property.take_control_run(result.history, result.liveness.outcome != LivenessOutcome::unchecked &&
                                                result.violations.empty() &&
                                                result.objections.empty());
}

Undecided stuck_because(std::string signature, std::string clause) {
  return {UndecidedKind::still_progressing, std::move(clause), "", std::move(signature)};
}

// After these events, a correct server may refuse to work until an operator repairs it.
Undecided reason_to_stay_down(const World& world, const Report& report,
                              const RecoveryProperty& property, bool is_hang) {
  const auto& servers = world.groups().servers();
  if (!world.damage_counts().empty() ||
      std::any_of(servers.begin(), servers.end(), [&](NodeId id) { return world.is_damaged(id); }))
    return stuck_because("damage", "a fault has damaged files, so the cluster may refuse to work");
  if (world.fault_counts().contains(kDiskError) && is_hang)
    return stuck_because(kHangAfterDiskError, "a server may have deadlocked after a disk error");
  if (world.fault_counts().contains(kDiskError))
    return stuck_because("disk", "a disk has reported errors, so the cluster may refuse to work");
  for (const auto& [text, times] : report.known_failures()) {
    if (times > 0) return stuck_because("known", "a known failure has occurred");
  }
  if (property.is_in_maintenance())
    return stuck_because("maintenance", "an admin task has not finished");
  return {};
}

// A server may refuse writes until it is restarted with free space, but that restart also ends a
// deadlock. This repeats the run without it.
Undecided hang_without_restart(RunSpec spec, RunResult& out) {
  const auto restart =
      std::find_if(spec.faults.begin(), spec.faults.end(),
                   [](const FaultRule& rule) { return rule.name == kRestartWithSpace; });
  if (restart == spec.faults.end()) return {};
  restart->name.clear();
  restart->share_of_runs = {0, 1};  // the other rules keep their positions, and so their choices
  GroupSpec& group = spec.group();
  group.properties.resize(group.properties.size() - std::exchange(group.listeners, 0));
  const RunResult result = run(spec, out.seed);
  keep_sanitizer_report(result.violations, "the restart that follows the full disk", out);
  Undecided cause = result.undecided_cause;
  if (cause.signature != kHangAfterDiskError) return {};
  cause.reason = "without the restart that follows the full disk, " + cause.reason;
  return cause;
}

void notify_clients(World& world, uint32_t clients, const Payload& notice) {
  const Group& group = world.groups()[0];
  for (uint32_t i = 0; notice && i < clients; ++i) {
    world.notify(group.outside(NodeId(group.servers + i)), notice);
  }
}

bool would_fail_now(Monitor monitor, const World& world) {
  monitor.report_missed_goals(world.trace().count(), world.now());
  monitor.finish();
  return !monitor.report().violations().empty();
}

// Returns why it would prove nothing that the servers have not caught up, or an empty reason.
Undecided excuse_for_lag(const World& world, const Monitor& monitor,
                         const RecoveryProperty& recovery) {
  Undecided out = reason_to_stay_down(world, monitor.report(), recovery, false);
  if (!are_servers_up(world)) out = stuck_because("down", "a server is down");
  if (out.reason.empty()) return out;
  out.property = recovery.judge_of_polls();
  Report missing;
  for (const auto& property : monitor.of(0).properties()) {
    if (property->name() == out.property) property->clone()->finish(missing);
  }
  if (!missing.undecided().empty())
    out.reason = missing.undecided_cause().reason + "; " + out.reason;
  return out;
}

// Returns the properties that judge a batch job; none if the cluster has no job.
std::set<std::string_view> judges_of_job(const Monitor& monitor) {
  std::set<std::string_view> out;
  for (const auto& property : monitor.of(0).properties()) {
    if (dynamic_cast<const JobJudge*>(property.get()) != nullptr) out.insert(property->name());
  }
  return out;
}

// Returns how the seed of a failed run fails without its faults, or "".
std::string failure_without_faults(const Run& failed, const RunSpec& with_faults, RunResult& out) {
  const auto own_failure = [](const Run& run) {
    const auto& violations = run.report().violations();
    const bool has_faults =
        has_injected_faults(run.world()) || run.world().messages().duplicated > 0;
    return violations.empty() || has_faults ? "" : violations.front().reason;
  };
  if (std::string reason = own_failure(failed); !reason.empty()) return reason;
  RunSpec spec = control_spec(with_faults);
  spec.disk.latency = with_faults.disk.latency;
  Run control(spec, out.seed);
  while (control.step()) {
  }
  keep_sanitizer_report(control.report().violations(), "faults", out);
  return own_failure(control);
}

// A few runs have determined the job's expected result, and may have missed a rare variation.
void excuse_varying_job(const Run& failed, const RunSpec& spec, RunResult& out, Report& report) {
  const std::string reason = failure_without_faults(failed, spec, out);
  if (reason.empty()) return;
  const Report withdrawn = std::exchange(report, {});
  report.undecided(withdrawn.violations().front().property,
                   "runs without faults already differ: with the seed " + std::to_string(out.seed) +
                       ", " + reason.substr(0, reason.find('\n')));
}

}  // namespace

// The last fifth of the grace period is left for the final reads, which may still show a lost
// write.
void Run::follow_recovery() {
  RecoveryProperty* property = recovery_property(monitor_);
  if (property == nullptr) return;
  std::optional<Duration> wait;
  if ((grace_periods_ > 0 && property->passes_without_faults() == true) ||
      may_recover(world_, result_))
    wait = liveness_.bound + cluster_grace(*cluster_) / 5 * 4;
  Payload notice = property->take_notice(world_.now(), wait);
  if (!notice && property->needs_control_run()) {
    make_control_run(*cluster_, result_, *property);
    notice = property->take_notice(world_.now(), wait);
  }
  notify_clients(world_, sizes_[0].clients, notice);
}

// Begins the grace period, unless the run has already failed, or more time would show nothing.
// Clients that only poll need no control run, because their last reads decide. Those reads follow
// the grace period.
void Run::reach_cluster_deadline() {
  constexpr Duration kTimeForLastReads = seconds(60);
  RecoveryProperty* property = recovery_property(monitor_);
  if (property == nullptr) return;
  if (!property->judge_of_polls().empty() && grace_periods_ < 2) {
    if (would_fail_now(monitor_, world_)) return;
    liveness_.grace = grace_periods_ == 0 ? cluster_grace(*cluster_) : kTimeForLastReads;
    if (grace_periods_ == 0) return extend_deadline();
    Undecided excuse = excuse_for_lag(world_, monitor_, *property);
    if (!excuse.reason.empty()) return result_.set_undecided(std::move(excuse));
    notify_clients(world_, sizes_[0].clients, property->end_of_polling());
    return extend_deadline();
  }
  if (!may_recover(world_, result_)) return;
  if (!property->needs_more_time(world_.now()) && liveness_.grace == Duration{}) return;
  if (grace_periods_ > 0 && property->passes_without_faults() == true) return;
  if (would_fail_now(monitor_, world_)) return;
  pass_sockets(world_, *property);
  if (!property->passes_without_faults().has_value())
    make_control_run(*cluster_, result_, *property);
  if (property->passes_without_faults() == false) {
    stuck_excuse_ = stuck_because(
        "without faults", "the test does not pass without faults either, so check that first");
    return;
  }
  liveness_.grace = cluster_grace(*cluster_);
  if (grace_periods_ == 0) extend_deadline();
}

// Follows the other properties' last checks, because a wrong result is the better evidence.
void Run::judge_recovery() {
  if (const auto judges = judges_of_job(monitor_); !judges.empty()) {
    if (report().violations().size() == 1 && judges.contains(report().violations()[0].property))
      excuse_varying_job(*this, *cluster_, result_, monitor_.report());
    if (!report().undecided().empty()) result_.liveness = {};
    return monitor_.report().note_response();
  }
  const RecoveryProperty* property = recovery_property(monitor_);
  const bool has_waited = grace_periods_ > 0 || !stuck_excuse_.reason.empty();
  if (property == nullptr || !report().violations().empty() || !result_.undecided.empty()) return;
  std::optional<StuckSymptom> symptom = has_waited ? property->symptom(world_.now()) : std::nullopt;
  if (!symptom) {
    if (!property->has_seen_timeout() || !world_.fault_counts().contains(kDiskError)) return;
    Undecided hang = hang_without_restart(*cluster_, result_);
    if (!hang.reason.empty()) result_.set_undecided(std::move(hang));
    return;
  }
  const Undecided by_design = reason_to_stay_down(world_, report(), *property, symptom->is_hang);
  for (Undecided excuse : {stuck_excuse_, by_design, symptom->excuse}) {
    if (excuse.reason.empty()) continue;
    excuse.reason = symptom->violation.reason + "; " + excuse.reason;
    excuse.property = property->name();
    result_.liveness.outcome = LivenessOutcome::unchecked;
    return result_.set_undecided(std::move(excuse));
  }
  if (!may_recover(world_, result_)) return;
  result_.liveness.outcome = LivenessOutcome::never;
  result_.liveness.waited = world_.now() - healed_at_;
  monitor_.report().add(std::move(symptom->violation), symptom->signature);
}

}  // namespace ordain
