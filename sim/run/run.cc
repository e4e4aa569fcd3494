#include "sim/run/run.h"

#include <algorithm>
#include <utility>

#include "sim/base/over_budget.h"
#include "sim/base/quirks/program_host.h"
#include "sim/base/quirks/program_tests.h"
#include "sim/base/quirks/simulator.h"
#include "sim/base/step_hook.h"
#include "sim/base/text.h"
#include "sim/check/conclusion/listed_names.h"
#include "sim/check/conclusion/rules.h"
#include "sim/check/timed_property.h"
#include "sim/core/disk_misuse.h"
#include "sim/core/node_error.h"
#include "sim/core/shared_boot.h"
#include "sim/disk/disk_effect.h"
#include "sim/fault/sampled_rules.h"
#include "sim/platform/run_ahead.h"
#include "sim/run/fault_effects.h"
#include "sim/run/grace_period.h"
#include "sim/run/no_deadline.h"
#include "sim/run/signature.h"
#include "sim/run/work_watcher.h"
#include "sim/story/story_director.h"
#include "sim/world/driver_node.h"

namespace ordain {
namespace {

constexpr uint64_t kStepsPerFaultCheck = 1024;

uint64_t default_message_limit(uint64_t nodes) {
  constexpr uint64_t kPerLink = 2'000;
  constexpr uint64_t kLeastMessageLimit = 100'000;
  return std::max(kLeastMessageLimit, kPerLink * nodes * nodes);
}

// Requires that the history has no response.
bool has_only_requests(const RunResult& result, const Report& report) {
  return result.operations.invoked > 0 && !report.has_response();
}

// A fault without an end of its own counts until healing, and so does a disk that may be full.
[[gnu::noinline]] bool is_between_faults(const World& world) {
  for (const NodeId server : world.groups().servers()) {
    if (!world.is_up(server) || world.disk_config(server).capacity > 0) return false;
  }
  return std::all_of(world.struck().begin(), world.struck().end(), [&](const StruckFault& fault) {
    return !fault.action.lasts() || (fault.lasts.ns > 0 && fault.time + fault.lasts < world.now());
  });
}

bool has_had_faults(const World& world, const SwarmDraw& swarm) {
  if (world.story() != nullptr && world.story()->is_continued()) return true;
  return !world.struck().empty() || !world.fault_counts().empty() || !swarm.on.empty() ||
         world.messages().dropped + world.messages().duplicated > 0;
}

// The boot's seed is inverted, so that its end changes the generator for the block's first seed
// too.
[[gnu::noinline]] void follow_shared_boot(World& world, uint64_t seed, EngineRules engine) {
  for (const FactEvent& event : world.observations().facts) {
    if (event.fact.is<SharedBootEnded>()) world.choices().reseed(seed);
    if (!event.fact.is<SharedBootBegan>()) continue;
    world.choices().reseed(~event.fact.as<SharedBootBegan>().boot_seed(seed));
    if (engine.has(quirk::faults_share_boot_seed)) continue;
    world.choices().reseed_stream(Stream::fault, seed);
  }
}

// Tells the time to the properties that follow it. Returns whether they want the faults to end.
[[gnu::noinline]] bool advance_timed_properties(Monitor& monitor, const World& world) {
  auto healing = TimedProperty::Healing::as_planned;
  for (uint16_t group = 0; group < world.groups().size(); ++group) {
    monitor.report().speak_for(world.groups(), group);
    for (const auto& property : monitor.of(group).properties()) {
      if (property->kind() != PropertyKind::eventually) continue;
      auto* timed = dynamic_cast<TimedProperty*>(property.get());
      if (timed == nullptr) continue;
      timed->on_time(world.now(), world.trace().count() - 1, monitor.report());
      healing = std::max(healing, timed->healing());
    }
  }
  return healing == TimedProperty::Healing::now;
}

// Returns whether a continuation goes on after the end of its scenario. A violation or a limit
// ends it too.
[[gnu::noinline]] bool outlasts_scenario(const Run& run, const RunResult& result, Time deadline,
                                         Time until) {
  const StoryProgress* story = run.world().story();
  if (story == nullptr || !story->spec->first_added || deadline == kNoDeadline) return false;
  if (!run.report().violations().empty() || result.undecided_cause.gave_up()) return false;
  return story->next_stop(until, false) != Time::max();
}

// A lie that fits none of the messages that it selects has tested nothing.
void report_untold_lies(const World& world, Report& report) {
  if (world.story() != nullptr && world.story()->spec->is_workload) return;
  const auto& struck = world.struck();
  for (const StruckFault& lie : struck) {
    const auto tells_it = [&](const StruckFault& other) {
      return other.id.rule == lie.id.rule && other.changed;
    };
    if (!lie.obstacle.empty() && std::none_of(struck.begin(), struck.end(), tells_it))
      return report.undecided("", "the lie changed no message: " + lie.obstacle);
  }
}

void start_nodes(World& world) {
  try {
    world.start();
  } catch (const DiskMisuse&) {
    SIM_ASSERT(!world.observations().failures.empty());
  }
}

// The violation is from another run, so no step of this one is to blame.
void fail_at_end(Violation violation, const World& world, RunResult& out) {
  violation.event = world.trace().count() - 1;
  violation.time = world.now();
  violation.node = kNoNode;
  out.violations = {std::move(violation)};
  out.set_undecided({});
  out.verdict = Verdict::violation;
}

}  // namespace

void RunResult::count(const OpEvent& op) {
  operations.invoked += op.phase == OpPhase::invoke ? 1 : 0;
  operations.ok += op.phase == OpPhase::ok ? 1 : 0;
  operations.failed += op.phase == OpPhase::failed ? 1 : 0;
}

void RunResult::set_undecided(Undecided cause) {
  undecided = cause.text();
  undecided_cause = std::move(cause);
}

void RunResult::conclude(const Monitor& monitor) {
  violations = monitor.report().violations();
  if (undecided.empty()) set_undecided(monitor.report().undecided_cause());
  if (!violations.empty()) set_undecided({});
  verdict = !violations.empty()  ? Verdict::violation
            : !undecided.empty() ? Verdict::undecided
                                 : Verdict::pass;
  operations.indeterminate = operations.invoked - operations.ok - operations.failed;
  probes = monitor.probes();
  known_failures = monitor.report().known_failures();
  lacks_model = monitor.report().lacks_model();
}

Run::Run(const RunSpec& spec, uint64_t seed, RunOptions options)
    : liveness_(spec.liveness),
      limits_(spec.limits),
      deadline_{spec.duration.ns},
      options_(options),
      world_(make_world(spec, seed)),
      monitor_(spec, world_),
      engine_(spec.rules()),
      long_settings_(spec.long_settings) {
  for (const GroupSpec& group : spec.groups) {
    sizes_.push_back({group.clients, group.quorum, group.awaits_recovery, group.can_progress});
    runs_programs_ = runs_programs_ || group.runs_programs();
  }
  // A scenario that sets its own limit on pending events expects many messages.
  if (limits_.messages == 0) {
    const bool by_nodes =
        !spec.rules().has(quirk::fixed_message_limit) && limits_.waiting == RunLimits{}.waiting;
    limits_.messages = by_nodes ? default_message_limit(world_.size()) : limits_.waiting;
  }
  if (spec.rules().has(quirk::no_grace_period)) liveness_.grace = {};
  if (spec.group().subject == TestSubject::cluster && !engine_.has(quirk::stuck_clusters_undecided))
    cluster_ = std::make_shared<const RunSpec>(spec);
  needs_response_ = !spec.rules().has(quirk::liveness_without_requests);
  if (spec.story && spec.story->first_added) story_end_ = spec.story->until.value_or(Time::max());
  result_.seed = seed;
  world_.choices().set_strategy(options_.strategy);
  world_.choices().set_recording(options_.choices);
  world_.observe_steps(options_.steps);
  world_.choices().enable_buggify(spec.buggify);
  world_.trace().set_recording(options_.record_trace);
  try {
    start_nodes(world_);
    observe();
    if (world_.story() != nullptr) follow_story();
    if (monitor_.reads_states()) monitor_.check_states(world_);
  } catch (const std::bad_alloc& error) {
    abandon(error);
  }
}

World Run::make_world(const RunSpec& spec, uint64_t seed) {
  Cast cast = make_cast(spec);
  WorldSpec world{std::move(cast.groups), spec.network,  spec.disk,
                  spec.machines,          spec.clocks,   spec.faults,
                  spec.overrides,         spec.max_down, spec.fault_semantics};
  for (const GroupSpec& group : spec.groups) world.leader_facts.push_back(group.leader);
  for (size_t i = 0; i < spec.groups.size(); ++i) {
    if (!spec.groups[i].runs_programs() || spec.rules().has(quirk::no_program_machine)) continue;
    world.program_groups.resize(i);
    world.program_groups.push_back(true);
  }
  if (!spec.swarm.empty()) {
    Choices choices(seed);
    choices.set_overrides(spec.overrides);
    choices.set_strategy(options_.strategy);
    swarm_ = draw_swarm(spec.swarm, choices, world.network, world.disk, world.clocks, world.faults);
  }
  if (!std::all_of(world.faults.begin(), world.faults.end(), is_in_every_run)) {
    Choices choices(seed);
    choices.set_overrides(spec.overrides);
    keep_sampled_rules(world.faults, choices);
  }
  world.story = spec.story;
  spare_driver_links(world.groups, world.network);
  return World(std::move(cast.tables), std::move(world), seed);
}

bool Run::step() {
  if (phase_ == Phase::ended) {
    if (!outlasts_scenario(*this, result_, deadline_, story_end_)) return false;
    phase_ = Phase::safety;
    deadline_ = kNoDeadline;
  }
  if (step_hook != nullptr)
    step_hook({world_.now(), world_.trace().count(), result_.operations.invoked});
  try {
    take_step();
  } catch (const std::bad_alloc& error) {
    abandon(error);
  }
  return phase_ != Phase::ended || outlasts_scenario(*this, result_, deadline_, story_end_);
}

[[gnu::always_inline]] inline void Run::take_step() {
  const Time previous_step = world_.now();
  Time stop = deadline_;
  if (const StoryProgress* story = world_.story();
      story != nullptr && (story->spec->first_added || phase_ == Phase::safety))
    stop = std::min(stop, story->next_stop(story_end_, deadline_ == kNoDeadline));
  try {
    if (!world_.step(stop)) return end_phase();
  } catch (const std::bad_alloc&) {
    throw;
  } catch (const RunAborted&) {
    throw;
  } catch (const DiskMisuse&) {
    SIM_ASSERT(!world_.observations().failures.empty());  // the world has named the node
  } catch (const std::exception& error) {                 // not a node's doing, and still a finding
    monitor_.broken(kNoNode, error.what(), world_.trace().count(), world_.now());
  }
  if (!world_.observations().empty()) {
    observe();
    if (phase_ == Phase::liveness && !monitor_.has_eventual_invariants() &&
        monitor_.goals_reached())
      reach_goals();
  }
  if (monitor_.reads_states()) {
    monitor_.check_states(world_);
    if (phase_ == Phase::liveness && monitor_.has_eventual_invariants())
      follow_eventual_invariants();
  }
  if (phase_ == Phase::liveness) call_work_watchers(monitor_, world_, previous_step);
  if (world_.story() != nullptr) follow_story();
  if (runs_programs_) {
    if (advance_timed_properties(monitor_, world_) && phase_ == Phase::safety &&
        deadline_ != kNoDeadline) {
      deadline_ = world_.now();
      end_phase();
    }
    if (cluster_ && phase_ == Phase::liveness) follow_recovery();
  }
  if (options_.stop_at_violation && !monitor_.report().violations().empty()) end();
  // A step may leave no trace: a fault that finds nobody to strike.
  const bool endless = std::max(++steps_, world_.trace().count()) >= limits_.events;
  const bool overflows = world_.most_waiting() > limits_.waiting;
  if ((endless || overflows) && phase_ != Phase::ended) give_up(overflows);
  if (steps_ % kStepsPerFaultCheck != 0) return;
  check_faults();
  check_messages();
}

// These two end a phase or the run. Apart, they cost a step no registers.
[[gnu::noinline]] void Run::end_phase() {
  if (world_.story() != nullptr && continue_story()) return;
  if (runs_programs_) {
    advance_timed_properties(monitor_, world_);
    if (options_.stop_at_violation && !report().violations().empty()) return end();
  }
  if (phase_ == Phase::safety && world_.story() != nullptr) end_story();
  if (phase_ == Phase::safety && liveness_.on) return begin_liveness();
  if (phase_ == Phase::liveness && !suspended_deadline_) return reach_deadline();
  suspended_deadline_.reset();
  end();
}

// A run without any response goes on until the first one, which may be in flight. Programs have
// properties for this.
[[gnu::noinline]] void Run::reach_goals() {
  if (needs_response_ && !runs_programs_ && has_only_requests(result_, report())) return;
  result_.liveness.outcome = grace_periods_ > 0 ? LivenessOutcome::late : LivenessOutcome::on_time;
  result_.liveness.waited = world_.now() - healed_at_;
  if (!monitor_.has_eventual_invariants()) return end();
  const Duration usual = usual_holding_time(world_, long_settings_, liveness_.bound);
  suspended_deadline_ = std::exchange(deadline_, world_.now() + monitor_.holding_time(usual));
}

// An invariant that stops holding revokes the recovery, and the deadline applies again.
[[gnu::noinline]] void Run::follow_eventual_invariants() {
  if (!suspended_deadline_) {
    if (monitor_.goals_reached()) reach_goals();
  } else if (!monitor_.eventual_invariants_hold()) {
    deadline_ = std::max(*suspended_deadline_, world_.now());
    suspended_deadline_.reset();
    result_.liveness = {.ok_operations = result_.liveness.ok_operations};
    if (deadline_ == world_.now()) reach_deadline();
  }
}

// A pending run gets one grace period, and more while all its pending properties show progress.
void Run::reach_deadline() {
  constexpr uint32_t kMostGracePeriods = 10;
  if (monitor_.goals_reached()) return end();  // only a response is missing
  if (const uint32_t granted = grace_periods_; cluster_) {
    reach_cluster_deadline();
    if (grace_periods_ > granted) return;
  }
  if (liveness_.grace == Duration{} && monitor_.is_exempt_from_deadline()) {
    liveness_.grace = std::max(kDefaultGrace, liveness_.bound);
  }
  if (grace_periods_ == 0 && !runs_programs_ && !engine_.has(quirk::fixed_time_scale)) {
    liveness_.grace = grace_for_settings(long_settings_, grace_for_timers(world_, liveness_.grace));
  }
  Monitor missed = monitor_;
  missed.report_missed_goals(world_.trace().count(), world_.now());
  const bool stuck = missed.report().violations().size() > report().violations().size();
  const bool has_grace = liveness_.grace > Duration{};
  Duration waited = world_.now() - healed_at_;
  if (has_grace && grace_periods_ < (stuck || cluster_ ? 1 : kMostGracePeriods)) {
    if (!stuck || !ends_alike_after_grace(missed.report())) return extend_deadline();
    waited = waited + liveness_.grace;
  }
  end();
  if (stuck && !damaged_quorum_.empty()) {
    return result_.set_undecided({UndecidedKind::too_few_healthy, damaged_quorum_});
  }
  monitor_ = std::move(missed);
  if (!stuck) return;
  monitor_.diagnose_violations(world_);
  result_.liveness.outcome = has_grace ? LivenessOutcome::never : LivenessOutcome::missed_deadline;
  result_.liveness.waited = waited;
  if (has_grace) name_longer_setting();
}

void Run::name_longer_setting() {
  const size_t last = report().violations().size() - 1;
  if (long_settings_.empty() || long_settings_.back().length < result_.liveness.waited) return;
  if (!report().violations()[last].diagnosis.empty()) return;
  monitor_.report().add_diagnosis(last, "the run did not wait for " + long_settings_.back().text());
}

void Run::extend_deadline() {
  ++grace_periods_;
  deadline_ = deadline_ + liveness_.grace;
}

// Runs the grace period on a copy. If no operation succeeds in it and the same conditions stay
// pending, this run can end at the bound, which keeps its trace short.
bool Run::ends_alike_after_grace(const Report& at_bound) const {
  constexpr uint64_t kMoreEvents = 100;  // tools fit the limit to the trace, which the copy omits
  if (runs_programs_ || !world_.copyable()) return false;
  Run ahead = *this;
  ahead.options_.record_history = false;
  ahead.world_.trace().set_recording(false);
  ahead.world_.choices().set_recording(nullptr);
  ahead.limits_.events = std::max(limits_.events, world_.trace().count() * kMoreEvents);
  ahead.damaged_quorum_.clear();
  if (world_.story() != nullptr) {  // a continuation must not decide what precedes it
    StoryDirector(ahead.world_).skip_timed();
    ahead.story_end_ = Time::max();
    ahead.waits_at_end_ = false;
  }
  ahead.extend_deadline();
  for (bool more = true; more;) {
    more = ahead.step();
    if (ahead.result_.operations.ok != result_.operations.ok) return false;
  }
  const std::vector<Violation>& before = at_bound.violations();
  const std::vector<Violation>& after = ahead.report().violations();
  return std::equal(before.begin(), before.end(), after.begin(), after.end(),
                    [](const Violation& a, const Violation& b) {
                      return a.fingerprint == b.fingerprint && a.group == b.group &&
                             has_same_conditions(a.pending, b.pending);
                    });
}

inline void Run::observe() {
  Observations& seen = world_.observations();
  for (const NodeFailure& failure : seen.failures) {
    monitor_.broken(failure);
  }
  for (OpRecord& record : seen.operations) {
    result_.count(record.op);
    if (record.op.phase == OpPhase::indeterminate && phase_ == Phase::safety)
      record.is_lost_without_fault = !has_had_faults(world_, swarm_);
    const bool ok = record.op.phase == OpPhase::ok;
    if (ok || (record.op.phase == OpPhase::failed && record.op.asked)) needs_response_ = false;
    if (ok && phase_ == Phase::liveness) ++result_.liveness.ok_operations;
    if (options_.record_history) result_.history.push_back(record);
  }
  if (runs_programs_) {
    follow_shared_boot(world_, result_.seed, engine_);
    const bool is_calm = !seen.operations.empty() && is_between_faults(world_);
    for (OpRecord& record : seen.operations) record.is_between_faults = is_calm;
  }
  const size_t known = report().violations().size();
  monitor_.observe(seen);
  if (report().violations().size() != known) monitor_.diagnose_violations(world_);
}

void Run::begin_liveness() {
  heal();
  if (cluster_) follow_recovery();
  observe();
  if (monitor_.reads_states()) monitor_.check_states(world_);
  if (monitor_.goals_reached()) return reach_goals();
  if (no_progress_.empty()) return;
  result_.set_undecided({UndecidedKind::too_few_healthy, no_progress_});
  end();
}

void Run::end() { phase_ = Phase::ended; }

void Run::apply_run_rules(RunResult& out) const {
  RuleInput input{world_.groups().subject(), engine_};
  input.ok_after_healing = out.liveness.ok_operations;
  input.ok_before_healing = out.operations.ok - input.ok_after_healing;
  input.is_unanswered = liveness_.on && needs_response_ && has_only_requests(out, report());
  if (const auto& counts = world_.fault_counts(); !out.core.empty()) {  // settings cause faults too
    input.has_disk_faults = counts.contains(kDiskError) || counts.contains(kStuckWrite);
    input.has_faults = input.has_disk_faults || !world_.struck().empty() ||
                       counts.contains("stall") || world_.messages().lost > 0;
  }
  if (cluster_ && report().has_response()) return;  // a job has a result instead of operations
  out.objections = apply_rules(input, RuleScope::run, RuleScope::run);
  if (out.objections.empty()) return;
  out.set_undecided({UndecidedKind::too_few_results, out.objections.front().text});
}

RunResult Run::finish() {
  SIM_ASSERT(phase_ == Phase::ended);
  if (!abandoned_) monitor_.finish();  // the properties may have seen half a step
  if (cluster_) judge_recovery();
  if (swarm_.on.empty()) report_untold_lies(world_, monitor_.report());
  RunResult out = std::move(result_);
  if (suspended_deadline_) out.liveness.outcome = LivenessOutcome::unchecked;
  out.digest = world_.final_digest();
  out.objections = report().objections();
  if (out.undecided.empty() && report().undecided().empty()) apply_run_rules(out);
  const std::vector<Violation> of_reruns = std::exchange(out.violations, {});
  out.conclude(monitor_);
  if (out.violations.empty() && !of_reruns.empty()) fail_at_end(of_reruns.front(), world_, out);
  out.virtual_time = world_.now();
  out.events = world_.trace().count();
  out.messages = world_.messages();
  out.unhandled = world_.unhandled();
  out.damage = world_.damage_counts();
  out.faults = listed_faults(world_.fault_counts(), out.damage);
  out.power_losses = world_.power_losses();
  out.last_data_loss = world_.last_data_loss();
  if (world_.story() != nullptr) out.story_notes = world_.story()->notes;
  out.swarm = swarm_;
  out.struck = world_.struck();
  mark_unused_cuts(world_.network().cuts(), out.struck);
  out.limited_rules = world_.limited_rules();
  out.outputs = world_.outputs();
  if (options_.record_trace) out.trace = world_.trace().events();
  return out;
}

RunResult run(const RunSpec& spec, uint64_t seed, const RunOptions& options) {
  const platform::RunAheadScope scope;
  Run running(spec, seed, options);
  while (running.step()) {
  }
  return running.finish();
}

}  // namespace ordain
