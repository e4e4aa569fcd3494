#include "tools/api/failure_path.h"

#include "sim/core/node_error.h"
#include "sim/explore/campaign/lost_run.h"
#include "sim/explore/campaign/time_limit.h"
#include "sim/explore/repeated_runs.h"
#include "sim/platform/run_ahead.h"
#include "sim/platform/supervisor.h"
#include "tools/process/run_deadline.h"

namespace ordain::api {
namespace {

void verify_found_run(const Registry& registry, const Scenario& failing, const FailurePlan& plan,
                      ExaminedFailure& out) {
  if (plan.resumes) return;
  const std::string difference = plan.store != nullptr ? plan.store->replay_found() : "";
  if (!plan.verifies) return;
  if (registry.find(failing.protocol)->runs_programs)
    out.divergence = verify_repeated(prepare(registry, failing).spec, failing.seed);
  if (!out.divergence && !difference.empty()) out.divergence = {0, kNoNode, Time{}, difference};
  out.is_verified = !out.divergence;
}

void announce_shrinking(const Scenario& failing, const FailurePlan& plan) {
  const std::string path = plan.store != nullptr ? plan.store->found_path() : "";
  const Value* property = failing.repro() != nullptr ? failing.repro()->find("property") : nullptr;
  if (!plan.progress || path.empty() || property == nullptr) return;
  plan.progress(
      {kShrinkingStage, 0, 0, "shrinking a failure of " + property->text + ", saved as " + path});
}

void shrink_found_run(const Registry& registry, const Scenario& failing, const FailurePlan& plan,
                      ExaminedFailure& out) {
  if (!plan.shrinking) return;
  ordain::ShrinkOptions limits = *plan.shrinking;
  limits.stop = [&plan, is_spent = limits.stop] {
    return (plan.stop && plan.stop()) || (is_spent && is_spent());
  };
  announce_shrinking(failing, plan);
  ShrinkOutcome outcome = ordain::shrink(failing, registry, limits);
  if (!outcome.recurs || (plan.is_other_failure && plan.is_other_failure(outcome.violation)))
    return;
  Scenario run = read_scenario(outcome.scenario, failing.source, registry);
  if (plan.store != nullptr && !plan.store->save_shrunk(outcome, run)) return;
  out.steps = outcome.steps;
  out.shrunk = std::move(outcome);
  out.shrunk_run = std::move(run);
}

void describe_found_run(const Registry& registry, const Scenario& failing, const FailurePlan& plan,
                        ExaminedFailure& out) {
  if (out.shrunk || plan.violation == nullptr) return;
  const PreparedRun run =
      plan.spec != nullptr ? PreparedRun{failing, *plan.spec} : prepare(registry, failing);
  out.steps = counterexample(registry, run, *plan.violation, {plan.stop});
}

}  // namespace

ExaminedFailure examine_failure(const Registry& registry, const Scenario& failing,
                                const FailurePlan& plan) {
  ExaminedFailure out;
  if (plan.store != nullptr && !plan.resumes) plan.store->save_found();
  const RepeatedRuns repeated;
  try {
    for (const auto stage : {verify_found_run, shrink_found_run, describe_found_run}) {
      out.is_interrupted = plan.stop && plan.stop();
      if (out.is_interrupted || out.divergence || !plan.may_repeat ||
          !platform::may_repeat_failure())
        break;
      stage(registry, failing, plan, out);
    }
  } catch (const NondeterminismError& error) {
    out.divergence = {0, kNoNode, Time{}, error.what()};
  } catch (const Interrupted&) {
    out.is_interrupted = true;
  }
  if (plan.store != nullptr && !out.shrunk) plan.store->keep_found();
  return out;
}

// Each replay of a storm lasts until its limit. `ordain shrink` accepts any length.
bool can_shrink(const RunSummary& run) {
  constexpr uint64_t kMostEvents = 1'000'000;
  if (is_lost(run)) return false;
  return run.verdict != Verdict::undecided ||
         (run.counts.events <= kMostEvents && run.can_shrink_undecided);
}

bool has_crashed_handler(const Registry& registry, const Scenario& scenario, const RunSummary& run,
                         const Violation& violation) {
  return violation.property == kNoCrash && !is_lost(run) &&
         !registry.find(scenario.protocol)->runs_programs;
}

bool is_safe_to_repeat(const Registry& registry, const Scenario& failing, const Control& control) {
  platform::expect_handler_crashes();  // the failure may be from a resume file or a shard
  if (platform::is_supervised()) return platform::may_repeat_failure();
  PoolTasks trial;
  trial.count = 1;
  trial.stop = [&] { return control.stopped() || RunDeadline::has_passed(); };
  trial.work = [&](uint32_t) {
    const TimeLimit time(seconds(1));
    FailurePlan brief;
    brief.shrinking.emplace().stop = [&] { return time.has_ended(TimeLimit::Work::new_runs); };
    try {
      examine_failure(registry, failing, brief);
    } catch (...) {
      return "thrown";  // this process will meet it too
    }
    return "shrunk";
  };
  const std::vector<WorkResult> results = run_forked(trial, {});
  return results.empty() || results.front().end != WorkResult::End::crashed;
}

}  // namespace ordain::api
