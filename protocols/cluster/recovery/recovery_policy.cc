#include "protocols/cluster/recovery/recovery_policy.h"

#include <algorithm>
#include <set>
#include <utility>

#include "protocols/cluster/jobs/job_judge.h"
#include "protocols/cluster/jobs/lone_command.h"
#include "protocols/cluster/recovery/recovery_property.h"
#include "protocols/cluster/server.h"
#include "sim/base/quirks/program_tests.h"
#include "sim/base/quirks/runner.h"
#include "sim/base/text.h"
#include "sim/check/sanitizer_violation.h"
#include "sim/run/faults_so_far.h"
#include "sim/run/program_policy.h"
#include "sim/run/run_bound.h"
#include "sim/scenario/lone_command.h"
#include "sim/story/story.h"

namespace ordain::cluster {
namespace {

using ordain::detail::PolicyContext;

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

// Returns whether faults may have interrupted a working cluster, whose servers are up again.
bool may_recover(const World& world, const RunResult& result) {
  return faults_so_far(world).may_interrupt() &&
         result.operations.ok > result.liveness.ok_operations && are_servers_up(world);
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
  remove_bounds(group);
  return spec;
}

// The repetitions of a run. A sanitizer's report in one of them fails that run too.
struct Reruns {
  std::shared_ptr<const RunSpec> spec;  // with the faults
  std::optional<Violation> sanitizer_report;
};

void keep_sanitizer_report(const std::vector<Violation>& repeated, const std::string& difference,
                           Reruns& reruns) {
  const auto found = std::find_if(repeated.begin(), repeated.end(), is_sanitizer_report);
  if (found == repeated.end()) return;
  reruns.sanitizer_report = *found;
  reruns.sanitizer_report->reason.insert(0, "in a rerun without " + difference + ", ");
}

void make_control_run(Reruns& reruns, uint64_t seed, RecoveryProperty& property) {
  const RunSpec spec = control_spec(*reruns.spec);
  RunOptions options;
  options.record_history = true;
  Run control(spec, seed, options);
  while (control.step()) {
  }
  pass_sockets(control.world(), property);
  const RunResult result = control.finish();
  keep_sanitizer_report(result.violations, "faults", reruns);
  // Without their story, its clients are idle until healing.
  const auto counts = [&](const VerdictReason& objection) {
    return objection.rule != VerdictRule::before_healing || spec.group().naming.story_clients == 0;
  };
  property.take_control_run(
      result.history, result.liveness.outcome != LivenessOutcome::unchecked &&
                          result.violations.empty() &&
                          std::none_of(result.objections.begin(), result.objections.end(), counts));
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
  if (faults_so_far(world).disk_errors && is_hang)
    return stuck_because(kHangAfterDiskError, "a server may have deadlocked after a disk error");
  if (faults_so_far(world).disk_errors)
    return stuck_because("disk", "a disk has reported errors, so the cluster may refuse to work");
  for (const auto& [text, times] : report.known_failures()) {
    if (times > 0) return stuck_because("known", "a known failure has occurred");
  }
  if (property.is_in_maintenance())
    return stuck_because("maintenance", "an admin task has not finished");
  return {};
}

RunSpec spec_of_rerun(const Reruns& reruns) {
  RunSpec spec = *reruns.spec;
  GroupSpec& group = spec.group();
  group.properties.resize(group.properties.size() - std::exchange(group.listeners, 0));
  remove_bounds(group);
  return spec;
}

// A server may refuse writes until it is restarted with free space, but that restart also ends a
// deadlock. This repeats the run without it.
Undecided hang_without_restart(Reruns& reruns, uint64_t seed) {
  RunSpec spec = spec_of_rerun(reruns);
  const auto restart =
      std::find_if(spec.faults.begin(), spec.faults.end(),
                   [](const FaultRule& rule) { return rule.name == kRestartWithSpace; });
  if (restart == spec.faults.end()) return {};
  restart->name.clear();
  restart->share_of_runs = {0, 1};  // the other rules keep their positions, and so their choices
  const RunResult result = run(spec, seed);
  keep_sanitizer_report(result.violations, "the restart that follows the full disk", reruns);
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

// Returns the reason of a violation that no fault can have caused, or "".
std::string own_failure(const World& world, const Report& report) {
  const FaultsSoFar faults = faults_so_far(world);
  if (report.violations().empty() || faults.may_interrupt() || faults.duplicates) return "";
  return report.violations().front().reason;
}

std::string failure_of_control_run(Reruns& reruns, uint64_t seed) {
  RunSpec spec = control_spec(*reruns.spec);
  spec.disk.latency = reruns.spec->disk.latency;
  Run control(spec, seed);
  while (control.step()) {
  }
  keep_sanitizer_report(control.report().violations(), "faults", reruns);
  return own_failure(control.world(), control.report());
}

// A few runs have determined the job's expected result, and may have missed a rare variation.
void excuse_varying_job(const World& world, Reruns& reruns, uint64_t seed, Report& report) {
  std::string reason = own_failure(world, report);
  if (reason.empty()) reason = failure_of_control_run(reruns, seed);
  if (reason.empty()) return;
  const Report withdrawn = std::exchange(report, {});
  report.undecided(withdrawn.violations().front().property,
                   "runs without faults already differ: with the seed " + std::to_string(seed) +
                       ", " + reason.substr(0, reason.find('\n')));
}

constexpr NodeId kCommandNode{0};

// Returns the node of a lone command, or else the first server, or null.
const Server* command_node(const World& world) {
  const auto* servers = dynamic_cast<const TypedNodes<Server>*>(&world.table(kCommandNode));
  return servers != nullptr ? &servers->node(world.slot(kCommandNode)) : nullptr;
}

std::string missing_check_of_servers(const World& world) {
  std::string out;
  for (NodeId node(0); node.value < world.size() && out.empty(); ++node.value) {
    const auto* servers = dynamic_cast<const TypedNodes<Server>*>(&world.table(node));
    if (servers != nullptr && world.is_up(node))
      out = servers->node(world.slot(node)).missing_check();
  }
  return out;
}

bool has_only_failed_exit(const Report& report) {
  return report.violations().size() == 1 && report.violations()[0].property == kExitsWith0;
}

// Returns nothing if the rerun uses up its free work too, as an endless loop does.
std::optional<RunResult> rerun_without_slowdown(const Reruns& reruns, uint64_t seed) {
  const RunSpec spec = spec_of_rerun(reruns);
  Run rerun(spec, seed);
  rerun.world().notify(kCommandNode, Payload::make(AllowMoreFreeWork{}));
  if (!spec.rules().has(quirk::delays_excuse_nothing))
    rerun.world().notify(kCommandNode, Payload::make(ChangeDelays{}));
  while (rerun.step()) {
    if (rerun.report().probes().contains(kChargedForWork)) return std::nullopt;
  }
  return rerun.finish();
}

// The rerun has another schedule from the first charge on. It may thus miss a real but rare
// failure, so its pass only leaves the run undecided.
void excuse_busy_command(const Reruns& reruns, Report& report, RunResult& result) {
  const std::optional<RunResult> rerun = rerun_without_slowdown(reruns, result.seed);
  if (!rerun) return;
  Violation failure = std::exchange(report, {}).violations().front();
  report.probe(kChargedForWork);
  if (!rerun->violations.empty()) {
    std::vector<FailingTest> tests;  // they still tell this failure from others
    for (std::string& label : failing_tests_of(failure)) tests.push_back({std::move(label), ""});
    const Violation& again = rerun->violations.front();
    const bool is_alike = !tests.empty() && failing_tests_of(again) == failing_tests_of(failure);
    failure.reason += "\nIn a rerun without the slowdown, " +
                      (is_alike ? "the same tests failed." : again.reason);
    return report.add(std::move(failure),
                      tests.empty() ? kChargedForWork : signature_of_tests(tests));
  }
  const std::string outcome =
      rerun->verdict == Verdict::pass ? "passed" : "reached a limit of the runner";
  result.liveness = {};
  result.set_undecided({UndecidedKind::unchecked,
                        "the command failed, but " + outcome +
                            " when Ordain reran it without slowing it down. The cause is either "
                            "the slowdown or a rare schedule.\nIn the first attempt, " +
                            failure.reason,
                        "", kChargedForWork});
}

bool passes_with_doubled_delays(const Reruns& reruns, uint64_t seed) {
  const RunSpec spec = spec_of_rerun(reruns);
  Run rerun(spec, seed);
  rerun.world().notify(kCommandNode, Payload::make(ChangeDelays{.are_doubled = true}));
  while (rerun.step()) {
  }
  return rerun.finish().verdict == Verdict::pass;
}

// Any rerun may miss a rare race, so a pass with shorter delays alone would excuse most races. A
// timeout that the delays have used up must also expire if they are longer, and with another seed;
// the same seed would repeat the one delay that a race needs. A frequent race can meet that
// condition too, but it then also recurs with shorter delays, in one of a few seeds.
void excuse_delayed_command(Duration added, const Reruns& reruns, Report& report,
                            RunResult& result) {
  if (passes_with_doubled_delays(reruns, result.seed + 1)) return;
  const std::optional<RunResult> rerun = rerun_without_slowdown(reruns, result.seed);
  if (!rerun || rerun->verdict != Verdict::pass) return;
  const Violation failure = report.violations().front();
  constexpr uint64_t kFurtherSeeds = 3;
  for (uint64_t nth = 1; nth <= kFurtherSeeds; ++nth) {
    const std::optional<RunResult> other = rerun_without_slowdown(reruns, result.seed + nth);
    if (other && !other->violations.empty() &&
        other->violations.front().fingerprint == failure.fingerprint)
      return;
  }
  report = {};
  result.liveness = {};
  result.set_undecided({UndecidedKind::unchecked,
                        "the command failed, but passed when Ordain reran it with shorter delays "
                        "of its threads. Those random delays had added " +
                            format_seconds(added.ns) +
                            ", which may have used up a timeout; raise it to rule that out.\nIn "
                            "the first attempt, " +
                            failure.reason,
                        "", kChargedForWork});
}

class RecoveryPolicy final : public ordain::detail::ProgramPolicy {
 public:
  std::unique_ptr<RunPolicy> clone() const override {
    return std::make_unique<RecoveryPolicy>(*this);
  }
  void begin(const RunSpec& spec) override {
    ProgramPolicy::begin(spec);
    is_on_ = !spec.rules().has(quirk::stuck_clusters_undecided);
    reruns_.spec = std::make_shared<const RunSpec>(spec);
  }
  void on_observations(const PolicyContext& run) override {
    ProgramPolicy::on_observations(run);
    for (const FactEvent& event : run.world.observations().facts) {
      if (event.fact.is<TakesRequests>()) count_ready_client(run);
      if (!event.fact.is<CommandStaysBusy>()) continue;
      is_busy_command_ = true;
      run.monitor.report().probe(kChargedForWork);
    }
  }
  void follow_recovery(const PolicyContext& run) override;
  std::optional<Duration> grant_grace(const PolicyContext& run) override;
  void last_check(const PolicyContext& run) override {
    if (is_on_ && !run.phases.is_liveness_cancelled()) judge_recovery(run);
    Report& report = run.monitor.report();
    if (report.violations().empty() && report.undecided().empty() && run.result.undecided.empty()) {
      if (const std::string why = missing_check_of_servers(run.world); !why.empty())
        report.undecided("", why);
    }
    ProgramPolicy::last_check(run);
  }
  std::optional<Violation> violation_of_rerun() const override { return reruns_.sanitizer_report; }

 private:
  void count_ready_client(const PolicyContext& run) {
    const StorySpec* story = reruns_.spec->story.get();
    if (story == nullptr || !story->awaits_clients || ++ready_clients_ != story->clients) return;
    for (const uint32_t rule : run.swarm.waiting_rules) run.world.arm_rule(rule);
    run.world.arm_rule(story_rule(0));
  }
  void judge_recovery(const PolicyContext& run);
  void judge_interference(const PolicyContext& run) const;

  bool is_on_ = false;
  Reruns reruns_;
  bool is_busy_command_ = false;
  uint32_t ready_clients_ = 0;  // for the story's requests
  Undecided stuck_excuse_;      // why a cluster that does not recover is not at fault, if it is not
};

// The last fifth of the grace period is left for the final reads, which may still show a lost
// write.
void RecoveryPolicy::follow_recovery(const PolicyContext& run) {
  RecoveryProperty* property = recovery_property(run.monitor);
  if (!is_on_ || property == nullptr) return;
  std::optional<Duration> wait;
  if ((run.phases.grace_periods() > 0 && property->passes_without_faults() == true) ||
      may_recover(run.world, run.result))
    wait = run.phases.liveness().bound + cluster_grace(*reruns_.spec) / 5 * 4;
  Payload notice = property->take_notice(run.world.now(), wait);
  if (!notice && property->needs_control_run()) {
    make_control_run(reruns_, run.result.seed, *property);
    notice = property->take_notice(run.world.now(), wait);
  }
  notify_clients(run.world, reruns_.spec->group().clients, notice);
}

// Begins the grace period, unless the run has already failed, or more time would show nothing.
// Clients that only poll need no control run, because their last reads decide. Those reads follow
// the grace period.
std::optional<Duration> RecoveryPolicy::grant_grace(const PolicyContext& run) {
  constexpr Duration kTimeForLastReads = seconds(60);
  RecoveryProperty* property = recovery_property(run.monitor);
  if (!is_on_ || property == nullptr) return std::nullopt;
  const uint32_t periods = run.phases.grace_periods();
  if (!property->judge_of_polls().empty() && periods < 2) {
    if (would_fail_now(run.monitor, run.world)) return std::nullopt;
    if (periods == 0) return cluster_grace(*reruns_.spec);
    if (Undecided excuse = excuse_for_lag(run.world, run.monitor, *property);
        !excuse.reason.empty()) {
      run.result.set_undecided(std::move(excuse));
      return std::nullopt;
    }
    notify_clients(run.world, reruns_.spec->group().clients, property->end_of_polling());
    return kTimeForLastReads;
  }
  if (!may_recover(run.world, run.result)) return std::nullopt;
  if (!property->needs_more_time(run.world.now()) && run.phases.liveness().grace == Duration{})
    return std::nullopt;
  if (periods > 0 && property->passes_without_faults() == true) return std::nullopt;
  if (would_fail_now(run.monitor, run.world)) return std::nullopt;
  pass_sockets(run.world, *property);
  if (!property->passes_without_faults().has_value())
    make_control_run(reruns_, run.result.seed, *property);
  if (property->passes_without_faults() == false) {
    stuck_excuse_ = stuck_because(
        "without faults", "the test does not pass without faults either, so check that first");
    return std::nullopt;
  }
  return periods == 0 ? std::optional(cluster_grace(*reruns_.spec)) : std::nullopt;
}

// What Ordain itself has done to a lone command must not count as the command's failure.
void RecoveryPolicy::judge_interference(const PolicyContext& run) const {
  const Server* command = command_node(run.world);
  if (command == nullptr || !command->has_usual_delays()) return;  // a rerun needs no rerun
  const Interference& changes = command->interference();
  Report& report = run.monitor.report();
  if (changes.skips_leak_check()) report.probe(kLeaksUnchecked);
  if (changes.has_own_threads()) report.probe(kStartedThreads);
  if (const std::string line = command->lack_of_tests(); !line.empty())
    report.probe(std::string(kRanNoTest) + line);
  if (!has_only_failed_exit(report)) return;
  if (is_busy_command_) return excuse_busy_command(reruns_, report, run.result);
  if (changes.has_long_delays() && !reruns_.spec->rules().has(quirk::delays_excuse_nothing))
    excuse_delayed_command(changes.delay_time(), reruns_, report, run.result);
}

// Follows the other properties' last checks, because a wrong result is the better evidence.
void RecoveryPolicy::judge_recovery(const PolicyContext& run) {
  Report& report = run.monitor.report();
  if (const auto judges = judges_of_job(run.monitor); !judges.empty()) {
    if (report.violations().size() == 1 && judges.contains(report.violations()[0].property))
      excuse_varying_job(run.world, reruns_, run.result.seed, report);
    judge_interference(run);
    if (!report.undecided().empty()) run.result.liveness = {};
    return report.note_response();
  }
  const RecoveryProperty* property = recovery_property(run.monitor);
  const bool has_waited = run.phases.grace_periods() > 0 || !stuck_excuse_.reason.empty();
  if (property == nullptr || !report.violations().empty() || !run.result.undecided.empty()) return;
  std::optional<StuckSymptom> symptom =
      has_waited ? property->symptom(run.world.now()) : std::nullopt;
  if (!symptom) {
    if (!property->has_seen_timeout() || !faults_so_far(run.world).disk_errors) return;
    Undecided hang = hang_without_restart(reruns_, run.result.seed);
    if (!hang.reason.empty()) run.result.set_undecided(std::move(hang));
    return;
  }
  const Undecided by_design = reason_to_stay_down(run.world, report, *property, symptom->is_hang);
  for (Undecided excuse : {stuck_excuse_, by_design, symptom->excuse}) {
    if (excuse.reason.empty()) continue;
    excuse.reason = symptom->violation.reason + "; " + excuse.reason;
    excuse.property = property->name();
    run.result.liveness.outcome = LivenessOutcome::unchecked;
    return run.result.set_undecided(std::move(excuse));
  }
  if (!may_recover(run.world, run.result)) return;
  run.result.liveness.outcome = LivenessOutcome::never;
  run.result.liveness.waited = run.world.now() - run.phases.healed_at();
  report.add(std::move(symptom->violation), symptom->signature);
}

}  // namespace

std::shared_ptr<const ordain::detail::RunPolicy> recovery_policy() {
  return std::make_shared<const RecoveryPolicy>();
}

}  // namespace ordain::cluster
