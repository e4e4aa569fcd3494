// Makes the result of a run that has ended.
#include "sim/run/run_result.h"

#include <algorithm>
#include <utility>

#include "sim/base/rng.h"
#include "sim/check/conclusion/listed_names.h"
#include "sim/check/conclusion/rules.h"
#include "sim/check/healing_adviser.h"
#include "sim/run/fault_effects.h"
#include "sim/run/faults_so_far.h"
#include "sim/run/policy.h"
#include "sim/run/run.h"
#include "sim/run/run_bound.h"
#include "sim/story/account.h"
#include "sim/story/story_progress.h"

namespace ordain {
namespace {

// The violation is from another run, so no step of this one is to blame.
void fail_at_end(Violation violation, const World& world, RunResult& out) {
  violation.event = world.trace().count() - 1;
  violation.time = world.now();
  violation.node = kNoNode;
  out.violations = {std::move(violation)};
  out.set_undecided({});
  out.verdict = Verdict::violation;
}

bool has_liveness_property(const Monitor& monitor, const Groups& groups) {
  for (uint16_t group = 0; group < groups.size(); ++group) {
    for (const auto& property : monitor.of(group).properties()) {
      if (is_liveness_property(*property)) return true;
    }
  }
  return false;
}

}  // namespace

void RunResult::count(const OpEvent& op) {
  operations.invoked += op.phase == OpPhase::invoke ? 1 : 0;
  operations.ok += op.phase == OpPhase::ok ? 1 : 0;
  operations.failed += op.phase == OpPhase::failed ? 1 : 0;
  for (const uint64_t word :
       {static_cast<uint64_t>(op.phase) << 1 | uint64_t{op.has_value}, op.number, op.key,
        static_cast<uint64_t>(op.value), static_cast<uint64_t>(op.new_value), op.body.hash()})
    history_hash = mix64(history_hash + word);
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
  // A faulty client may end more operations than it has invoked.
  operations.indeterminate =
      operations.invoked - std::min(operations.invoked, operations.ok + operations.failed);
  probes = monitor.probes();
  known_failures = monitor.report().known_failures();
  lacks_model = monitor.report().lacks_model();
}

void Run::apply_run_rules() {
  if (policy_->traits().response_replaces_operations && !phases_.is_liveness_cancelled() &&
      report().has_response())
    return;
  RuleInput input{world_.groups().subject()};
  input.ok_after_healing = result_.liveness.ok_operations;
  input.ok_before_healing = result_.operations.ok - input.ok_after_healing;
  input.is_unanswered = phases_.liveness().on && is_unanswered();
  if (!result_.core.empty()) {
    const FaultsSoFar had = faults_so_far(world_);
    input.has_disk_faults = had.on_disks();
    input.has_faults = had.may_interrupt();
  }
  result_.objections = apply_rules(input, RuleScope::run, RuleScope::run);
  if (result_.objections.empty()) return;
  result_.set_undecided({UndecidedKind::too_few_results, result_.objections.front().text});
}

// Without a liveness property, all goals count as reached even if every client waits for ever.
void Run::note_unchecked_recovery() {
  result_.lacks_liveness_property =
      phases_.liveness().on && !has_liveness_property(monitor_, world_.groups());
  if (result_.lacks_liveness_property) result_.liveness.outcome = LivenessOutcome::unchecked;
  for (const NodeId server : world_.groups().servers()) {
    result_.ends_in_recovery |=
        world_.down_limit_.awaits_fact(server) && world_.is_up(server) && !world_.is_faulty(server);
  }
}

RunResult Run::finish() {
  SIM_ASSERT(phases_.is(State::ended));
  if (!abandoned_) monitor_.finish();  // the properties may have seen half a step
  policy_->last_check(context());
  result_.objections = report().objections();
  if (result_.undecided.empty() && report().undecided().empty()) apply_run_rules();
  note_unchecked_recovery();
  RunResult out = std::move(result_);
  out.digest = world_.final_digest();
  out.conclude(monitor_);
  std::stable_partition(
      out.violations.begin(), out.violations.end(),
      [this](const Violation& each) { return each.property == expected_violation_; });
  if (auto other = policy_->violation_of_rerun(); other && out.violations.empty())
    fail_at_end(std::move(*other), world_, out);
  out.virtual_time = world_.now();
  out.events = world_.trace().count();
  out.damage = world_.damage_counts();
  out.faults = listed_faults(world_.fault_counts(), out.damage);
  check_bounds(monitor_, world_, limits_, out);
  out.messages = world_.messages();
  out.unhandled = world_.unhandled();
  out.inputs = report().inputs();
  out.power_losses = world_.power_losses();
  out.last_data_loss = world_.last_data_loss();
  out.swarm = swarm_;
  out.struck = world_.struck();
  mark_unused_cuts(world_.network().cuts(), out.struck);
  out.unsent_overrides = unsent_overrides(world_);
  if (world_.story() != nullptr) {
    out.story_notes = world_.story()->notes;
    const AccountedRun run{out.seed, !swarm_.on.empty(), !out.violations.empty(),
                           out.verdict == Verdict::pass};
    out.story_account = std::make_shared<StoryAccount>(account_of(world_, out.struck, run));
  }
  out.limited_rules = world_.limited_rules();
  out.outputs = world_.outputs();
  if (options_.record_trace) out.trace = world_.trace().events();
  return out;
}

}  // namespace ordain
