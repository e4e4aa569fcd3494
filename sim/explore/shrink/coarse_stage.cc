#include "sim/explore/shrink/coarse_stage.h"

#include <algorithm>
#include <utility>

#include "sim/explore/shrink/schedules.h"
#include "sim/explore/steps/smaller_settings.h"
#include "sim/scenario/prepared_run.h"

namespace ordain::shrinking {

CoarseStage::CoarseStage(const Scenario& failing, const Registry& registry, const Wanted& wanted,
                         const ShrinkOptions& options, Search& search)
    : failing_(failing),
      registry_(registry),
      wanted_(wanted),
      options_(options),
      search_(search),
      provisional_(wanted) {
  provisional_.skips_grace = wanted.is_goal;
}

std::optional<Value> CoarseStage::next_run() {
  constexpr uint64_t kLongRun = 600, kSamplingBudget = 100'000;
  if (search_.exhausted()) return std::nullopt;
  const uint64_t round = rounds_++;
  // A minimal repro may keep an idle server on purpose, so that its crashes remain a minority.
  const Value* minimal = failing_.tree.at_pointer("/repro/minimal");
  if (round == 0 && minimal != nullptr && minimal->flag) return std::nullopt;
  const auto settings = [&](const Value& tree) {
    return stepwise::smaller_settings(read_scenario(tree, failing_.source, registry_), registry_);
  };
  Sampling sampling{failing_.duration, kSamplingBudget * std::max<uint64_t>(round, 1), round > 0,
                    settings};
  Scenario scenario = failing_;
  // Rules adapt to a smaller scenario and to another seed, which listed faults cannot.
  if (round > 0 || length_of_run(search_.trial()) > kLongRun) {
    scenario = cut(scenario, true, [&](Search& part) { smaller_scenario(part, sampling); });
    if (round > 0 && scenario.seed == failing_.seed) return std::nullopt;
  }
  sampling.needs_other_seed = false;
  sampling.budget = kSamplingBudget;
  scenario = cut(scenario, false, [&](Search& part) {
    run_schedule(Schedule::first_cuts, part);
    if (length_of_run(part.trial()) > 2 * kLongRun) smaller_scenario(part, sampling);
  });
  if (confirm(scenario)) return scenario.tree;
  provisional_ = wanted_;  // the cuts have led to a run that is only late
  return std::nullopt;
}

Scenario CoarseStage::cut(const Scenario& scenario, bool keep_rules,
                          const std::function<void(Search&)>& passes) {
  constexpr int kShareOfCut = 4;
  RunSpec spec = prepare_run(scenario, registry_).spec;
  if (provisional_.skips_grace) spec.liveness.grace = wanted_.skipped_grace;
  const RunResult found = run(spec, scenario.seed);
  const Timing timing = timing_of(spec, !found.core.empty());
  const ExplicitRun start =
      explicit_run(scenario, registry_, provisional_, found,
                   keep_rules || timing == Timing::deadline || wanted_.is_late);
  if (start.trial.ending != Ending::same) {
    // The property may wait for something else at its bound than after the grace period.
    const bool skipped_grace = std::exchange(provisional_.skips_grace, false);
    return skipped_grace ? cut(scenario, keep_rules, passes) : scenario;
  }
  ShrinkOptions share = options_;
  share.time = search_.time_left() / kShareOfCut;
  Search part(guarded_judge(failing_, start.tree, registry_, provisional_, timing), start.tree,
              start.trial, share, search_.replays());
  passes(part);
  search_.take_counts_of(part);
  return read_scenario(part.best(), failing_.source, registry_);
}

bool CoarseStage::confirm(const Scenario& scenario) {
  const Trial trial = judge_of(registry_, wanted_).try_out(scenario.tree, ~uint64_t{0});
  if (trial.ending != Ending::same) return false;
  const StorySize& original = search_.original();
  if (length_of_run(trial) > length_of_run(search_.trial()) ||
      trial.size.events > original.events || trial.size.operations > original.operations) {
    return true;
  }
  const Timing timing = timing_of(prepare_run(scenario, registry_).spec, trial.in_liveness);
  search_.restart(guarded_judge(failing_, scenario.tree, registry_, wanted_, timing), scenario.tree,
                  trial);
  return true;
}

}  // namespace ordain::shrinking
