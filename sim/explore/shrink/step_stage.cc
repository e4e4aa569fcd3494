#include "sim/explore/shrink/step_stage.h"

#include <algorithm>

#include "sim/explore/counterexample/record_steps.h"
#include "sim/explore/steps/shrink_steps.h"
#include "sim/scenario/teller.h"
#include "sim/story/story.h"

namespace ordain::shrinking {
namespace {

uint64_t step_budget(const ShrinkOptions& options) {
  constexpr uint64_t kStepsPerReplay = 1000, kLargest = uint64_t{1} << 40;
  const uint64_t usual = std::min(options.replay_limit(), kLargest) * kStepsPerReplay;
  return std::min(options.max_steps.value_or(usual), kLargest);
}

}  // namespace

StepStage::StepStage(const Scenario& original, const Registry& registry, const Wanted& wanted,
                     const ShrinkOptions& options)
    : original_(original),
      registry_(registry),
      wanted_(wanted),
      options_(options),
      budget_(step_budget(options)),
      end_(std::chrono::steady_clock::now() + std::chrono::nanoseconds(options.time.ns)) {}

// A goal that is merely late is about time as well. A story's expectation rests on its entries.
bool StepStage::applies() const {
  return budget_ > 0 && !wanted_.is_late && !wanted_.is_undecided &&
         wanted_.property != kStoryProperty && wanted_.kept_faults.empty() &&
         stepwise::may_shrink_steps(original_, registry_, wanted_.property);
}

uint64_t StepStage::count_steps(const Value& tree) const {
  return stepwise::count_steps(read_scenario(tree, original_.source, registry_), registry_,
                               wanted_.is_goal);
}

uint64_t StepStage::count_steps(const Value& tree, const Trial& trial) const {
  if (!registry_.find(original_.groups.front().protocol)->runs_programs) return count_steps(tree);
  const Scenario scenario = read_scenario(tree, original_.source, registry_);
  const NumberedSteps steps = record_steps(prepare_run(scenario, registry_).spec, scenario.seed,
                                           trial.violation, {fact_phrases(scenario, registry_)});
  return steps.count - steps.after_healing;
}

std::optional<StepStage::Result> StepStage::shrink(const Value& tree, const Search& search,
                                                   std::optional<uint64_t> replays) {
  const auto stop = [&] {
    return (options_.stop && options_.stop()) || std::chrono::steady_clock::now() >= end_;
  };
  if (work_ >= budget_ || stop()) return std::nullopt;
  constexpr uint64_t kAttempts = 5, kLeastShare = 1'000'000;
  const uint64_t left = budget_ - work_;
  const stepwise::StepTask task{
      [&](const Violation& violation) { return is_wanted(wanted_, violation); },
      wanted_.is_goal,
      std::min(left, std::max(left / kAttempts, kLeastShare)),
      stop,
      [&](const Value& smaller) { return search.allows(smaller); },
      replays,
      wanted_.skipped_grace};
  stepwise::StepResult found = stepwise::shrink_steps(
      original_, read_scenario(tree, original_.source, registry_), registry_, task);
  work_ += found.work;
  if (replays) limited_replays_ += found.replays;
  if (!found.scenario) return std::nullopt;

  const Judge judge = judge_of(registry_, wanted_);
  Result out{std::move(*found.scenario), {}, found.in_budget, found.minimal};
  out.trial = judge.try_out(out.tree, ~uint64_t{0});
  if (out.trial.ending != Ending::same || !out.trial.allowed) return std::nullopt;
  if (judge.confirms && !judge.confirms(out.tree, out.trial)) return std::nullopt;
  out.trial.size.steps = count_steps(out.tree, out.trial);
  return out;
}

}  // namespace ordain::shrinking
