#include "sim/run/run.h"

#include <algorithm>
#include <utility>

#include "sim/base/quirks/simulator.h"
#include "sim/base/step_hook.h"
#include "sim/core/disk_misuse.h"
#include "sim/core/node_error.h"
#include "sim/core/trace_selector.h"
#include "sim/platform/run_ahead.h"
#include "sim/run/exceeded_limits.h"
#include "sim/run/faults_so_far.h"
#include "sim/run/grace_period.h"
#include "sim/run/healer.h"
#include "sim/run/make_world.h"
#include "sim/run/policy.h"
#include "sim/run/run_bound.h"
#include "sim/run/signature.h"
#include "sim/run/work_watcher.h"
#include "sim/story/account.h"

namespace ordain {
namespace {

void start_nodes(World& world) {
  try {
    world.start();
  } catch (const DiskMisuse&) {
    SIM_ASSERT(!world.observations().failures.empty());
  }
}

void name_longer_setting(const std::vector<SettingTime>& settings, Duration waited,
                         Report& report) {
  const size_t last = report.violations().size() - 1;
  if (settings.empty() || settings.back().length < waited) return;
  if (!report.violations()[last].diagnosis.empty()) return;
  report.add_diagnosis(last, "the run did not wait for " + settings.back().text());
}

}  // namespace

Run::Run(const RunSpec& spec, uint64_t seed, RunOptions options)
    : options_(options),
      world_(make_run_world(spec, seed, options.strategy, swarm_)),
      monitor_(spec, world_),
      phases_(Time{spec.duration.ns}, spec.liveness),
      pacer_(spec, swarm_),
      policy_(spec),
      healer_(std::make_shared<const detail::Healer>(spec, policy_->traits().needs_sound_quorum)),
      limits_(effective_limits(spec, world_.size())),
      long_settings_(spec.long_settings),
      expected_violation_(spec.expected_violation),
      needs_response_(!spec.rules().has(quirk::liveness_without_requests)),
      is_disturbed_(!swarm_.on.empty()) {
  result_.seed = seed;
  world_.choices().set_strategy(options_.strategy);
  world_.choices().set_recording(options_.choices);
  world_.observe_steps(options_.steps);
  world_.choices().enable_buggify(spec.buggify);
  world_.trace().set_recording(options_.record_trace);
  if (options_.omits_digest) world_.trace().omit_digest();
  detail::TraceSelector::attach(options_.filter, world_.trace());
  open_bounds(monitor_, world_);
  try {
    start_nodes(world_);
    observe();
    pacer_.after_step(world_, phases_, monitor_.report());
    if (monitor_.reads_states()) monitor_.check_states(world_);
  } catch (const std::bad_alloc& error) {
    abandon(error);
  }
}

bool Run::step() {
  if (phases_.is(State::ended)) {
    if (!continues_after_end()) return false;
    phases_.continue_after_end();
  }
  if (step_hook != nullptr)
    step_hook({world_.now(), world_.trace().count(), result_.operations.invoked});
  try {
    take_step();
  } catch (const std::bad_alloc& error) {
    abandon(error);
  }
  return !phases_.is(State::ended) || continues_after_end();
}

void Run::set_end(Time time) { pacer_.set_end(time, world_, phases_); }

bool Run::step_before_end() {
  if (phases_.is(State::ended) && !continues_after_end()) return false;
  pacer_.request_pause(true);
  step();
  return pacer_.request_pause(false);
}

// The functions that few steps need are not inlined, so that they cost the others no registers.
[[gnu::always_inline]] inline void Run::take_step() {
  const Time previous_step = world_.now();
  try {
    if (!world_.step(pacer_.next_stop(world_, phases_))) return reach_stop();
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
    if (phases_.is(State::recovery) && !monitor_.has_eventual_invariants() &&
        monitor_.goals_reached())
      reach_goals();
  }
  if (monitor_.reads_states()) {
    monitor_.check_states(world_);
    if (phases_.is_healed() && monitor_.has_eventual_invariants()) follow_eventual_invariants();
  }
  if (phases_.is_healed()) call_work_watchers(monitor_, world_, previous_step);
  pacer_.after_step(world_, phases_, monitor_.report());
  if (policy_->traits().follows_steps) follow_policy();
  if (!report().violations().empty() && ends_at_violations()) end_early();
  if (may_exceed_limit(limits_, world_, ++steps_)) check_limits();
}

inline void Run::observe() {
  Observations& seen = world_.observations();
  for (const NodeFailure& failure : seen.failures) {
    monitor_.broken(failure);
  }
  for (const FactEvent& event : seen.facts) {
    if (event.fact.is_progress()) last_advance_ = steps_;
  }
  if (world_.story() != nullptr) note_effects(world_);
  for (OpRecord& record : seen.operations) {
    result_.count(record.op);
    last_advance_ = steps_;
    if (record.op.phase == OpPhase::indeterminate && phase() == Phase::safety) {
      is_disturbed_ = is_disturbed_ || faults_so_far(world_).any();
      record.is_lost_without_fault = !is_disturbed_;
    }
    const bool ok = record.op.phase == OpPhase::ok;
    if (ok || (record.op.phase == OpPhase::failed && record.op.asked)) needs_response_ = false;
    if (ok && phases_.is_healed()) ++result_.liveness.ok_operations;
    if (options_.record_history) result_.history.push_back(record);
    const NodeId client = world_.groups()[record.group].outside(record.client);
    if (!world_.can_die(client)) continue;
    open_operations_.erase({client, record.op.number});
    if (record.op.phase == OpPhase::invoke) open_operations_[{client, record.op.number}] = record;
  }
  if (policy_->traits().follows_steps) policy_->on_observations(context());
  const size_t known = report().violations().size();
  monitor_.observe(seen);
  if (report().violations().size() != known) monitor_.diagnose_violations(world_);
}

detail::PolicyContext Run::context() { return {world_, monitor_, result_, phases_, swarm_}; }

[[gnu::noinline]] void Run::follow_policy() {
  if (policy_->on_time(context()) && phases_.awaits_healing()) {
    phases_.set_deadline(world_.now());
    reach_stop();
  }
  if (phases_.is_healed()) policy_->follow_recovery(context());
}

[[gnu::noinline]] void Run::check_limits() {
  if (phases_.is(State::ended)) return;
  std::optional<Undecided> cause = exceeded_limit(limits_, world_, steps_);
  if (is_livelock()) cause = livelock_storm(limits_, world_);
  if (!cause) return;
  result_.set_undecided(std::move(*cause));
  end_early();
}

bool Run::is_livelock() {
  using Livelocks = detail::RunPolicy::Livelocks;
  if (std::exchange(last_check_, world_.now()) != world_.now()) last_advance_ = steps_;
  if (steps_ - last_advance_ <= most_idle_steps(limits_)) return false;
  const Livelocks rule = policy_->traits().livelocks;
  return rule == Livelocks::given_up ||
         (rule == Livelocks::named_at_event_limit && is_at_event_limit(limits_, world_, steps_));
}

// A violation or a limit ends a continuation too.
[[gnu::noinline]] bool Run::continues_after_end() const {
  return phases_.has_deadline() && report().violations().empty() &&
         !result_.undecided_cause.gave_up() && pacer_.outlasts_scenario(world_);
}

// Acts when no event is due.
[[gnu::noinline]] void Run::reach_stop() {
  using Stop = detail::StoryPacer::Stop;
  switch (pacer_.take_stop(world_, phases_)) {
    case Stop::pause:
      return;
    case Stop::deadline:
      return end_phase();
    case Stop::entry:
      if (phases_.is_healed()) cancel_liveness();  // the check would be unfair
      return detail::StoryPacer::begin_entry(world_);
    case Stop::end_of_continuation:
      cancel_liveness();
      pacer_.end_continuation(world_, monitor_.report());
      return phases_.end();
  }
}

void Run::end_phase() {
  if (policy_->traits().follows_steps) {
    policy_->on_time(context());
    if (!report().violations().empty() && ends_at_violations()) return end_early();
  }
  if (phases_.is(State::recovery)) return reach_deadline();
  if (!phases_.is_healed()) pacer_.end_story(world_, monitor_.report());
  if (phases_.is(State::faults) && phases_.liveness().on) return begin_recovery();
  phases_.end();
}

void Run::begin_recovery() {
  phases_.heal();
  detail::Healer::Outcome healed = healer_->choose(world_, monitor_);
  result_.core = std::move(healed.core);
  no_progress_ = std::move(healed.no_progress);
  damaged_quorum_ = std::move(healed.damaged_quorum);
  excuse_dead_clients();
  world_.heal(result_.core);
  policy_->follow_recovery(context());
  observe();
  if (monitor_.reads_states()) monitor_.check_states(world_);
  if (monitor_.goals_reached()) return reach_goals();
  if (no_progress_.empty()) return;
  result_.set_undecided({UndecidedKind::too_few_healthy, no_progress_});
  phases_.end();
}

// Only liveness properties see these operations end; an invariant might take an end for a result.
void Run::excuse_dead_clients() {
  for (const auto& [key, invocation] : open_operations_) {
    if (!world_.is_dead(key.first)) continue;
    OpRecord record = invocation;
    needs_response_ = false;  // the other clients may have no request
    record.op.phase = OpPhase::indeterminate;
    record.op.fresh = false;
    record.time = world_.now();
    record.event = world_.trace().count();
    const auto tell = [&](Property& one) { one.on_operation(record, monitor_.report()); };
    for (const auto& property : monitor_.of(record.group).properties()) {
      if (property->kind() == PropertyKind::eventually && property->wants_operations())
        detail::call_property(*property, tell);
    }
  }
}

[[gnu::noinline]] void Run::reach_goals() {
  if (policy_->traits().awaits_first_response && is_unanswered()) return;
  result_.liveness.outcome =
      phases_.grace_periods() > 0 ? LivenessOutcome::late : LivenessOutcome::on_time;
  result_.liveness.waited = world_.now() - phases_.healed_at();
  if (!monitor_.has_eventual_invariants()) return phases_.end();
  const Duration usual = usual_holding_time(world_, long_settings_, phases_.liveness().bound);
  phases_.hold_until(world_.now() + monitor_.holding_time(usual));
}

[[gnu::noinline]] void Run::follow_eventual_invariants() {
  if (phases_.is(State::recovery)) {
    if (monitor_.goals_reached()) reach_goals();
  } else if (!monitor_.eventual_invariants_hold()) {
    phases_.revoke_recovery(world_.now());
    result_.liveness = {.ok_operations = result_.liveness.ok_operations};
    if (phases_.deadline() == world_.now()) reach_deadline();
  }
}

// A pending run gets one grace period, and more while all its pending properties show progress.
void Run::reach_deadline() {
  if (monitor_.goals_reached()) return phases_.end();  // only a response is missing
  if (const auto granted = policy_->grant_grace(context())) return phases_.begin_grace(*granted);
  const Duration grace = next_grace();
  Monitor missed = monitor_;
  missed.report_missed_goals(world_.trace().count(), world_.now());
  const bool stuck = missed.report().violations().size() > report().violations().size();
  const bool has_grace = grace > Duration{};
  Duration waited = world_.now() - phases_.healed_at();
  if (has_grace && phases_.grace_periods() < (stuck ? 1 : policy_->traits().most_grace_periods)) {
    if (!stuck || !ends_alike_after_grace(missed.report(), grace))
      return phases_.begin_grace(grace);
    waited = waited + grace;
  }
  phases_.end();
  if (stuck && !damaged_quorum_.empty()) {
    return result_.set_undecided({UndecidedKind::too_few_healthy, damaged_quorum_});
  }
  monitor_ = std::move(missed);
  if (!stuck) return;
  monitor_.diagnose_violations(world_);
  result_.liveness.outcome = has_grace ? LivenessOutcome::never : LivenessOutcome::missed_deadline;
  result_.liveness.waited = waited;
  if (has_grace) name_longer_setting(long_settings_, waited, monitor_.report());
}

void Run::cancel_liveness() {
  if (phases_.is(State::holding)) result_.liveness = {};
  phases_.cancel_liveness();
}

[[gnu::noinline]] void Run::abandon(const std::bad_alloc& error) {
  result_.set_undecided(exceeded_memory(error));
  abandoned_ = true;
  end_early();
}

[[gnu::noinline]] bool Run::ends_at_violations() const {
  const auto is_final = [this](const Violation& each) {
    return expected_violation_.empty() || each.property == expected_violation_;
  };
  return options_.stop_at_violation &&
         std::any_of(report().violations().begin(), report().violations().end(), is_final);
}

// Ends the run for a violation or a limit, unless the same step has already ended it.
[[gnu::noinline]] void Run::end_early() {
  if (phases_.is(State::holding)) result_.liveness.outcome = LivenessOutcome::unchecked;
  if (!phases_.is(State::ended)) phases_.end();
}

Duration Run::next_grace() const {
  Duration grace = phases_.liveness().grace;
  if (grace == Duration{} && monitor_.is_exempt_from_deadline())
    grace = std::max(kDefaultGrace, phases_.liveness().bound);
  if (phases_.grace_periods() > 0 || !policy_->traits().grace_follows_timers) return grace;
  return grace_for_settings(long_settings_, grace_for_timers(world_, grace));
}

// Runs the grace period on a copy. If no operation succeeds in it and the same conditions stay
// pending, this run can end at the bound, which keeps its trace short.
bool Run::ends_alike_after_grace(const Report& at_bound, Duration grace) const {
  constexpr uint64_t kMoreEvents = 100;  // tools fit the limit to the trace, which the copy omits
  if (!policy_->traits().tries_grace_on_copy || !world_.copyable()) return false;
  Run ahead = *this;
  ahead.options_.record_history = false;
  ahead.world_.trace().set_recording(false);
  ahead.world_.choices().set_recording(nullptr);
  ahead.limits_.events = std::max(limits_.events, world_.trace().count() * kMoreEvents);
  ahead.damaged_quorum_.clear();
  ahead.pacer_.drop_continuation(ahead.world_);  // it must not decide what precedes it
  ahead.phases_.begin_grace(grace);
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

bool Run::is_unanswered() const {
  return needs_response_ && result_.operations.invoked > 0 && !report().has_response();
}

RunResult run(const RunSpec& spec, uint64_t seed, const RunOptions& options) {
  const platform::RunAheadScope scope;
  Run running(spec, seed, options);
  while (running.step()) {
  }
  return running.finish();
}

}  // namespace ordain
