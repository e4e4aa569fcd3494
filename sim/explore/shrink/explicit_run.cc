#include "sim/explore/shrink/explicit_run.h"

#include "sim/explore/shrink/concretise.h"
#include "sim/explore/shrink/tree.h"
#include "sim/scenario/prepared_run.h"

namespace ordain::shrinking {

Timing timing_of(const RunSpec& spec, bool heals) {
  for (const GroupSpec& group : spec.groups) {
    for (const auto& make : group.properties) {
      if (make()->asks_for_progress()) return Timing::deadline;
    }
  }
  return heals ? Timing::healing : Timing::none;
}

ExplicitRun explicit_run(const Scenario& failing, const Registry& registry, const Wanted& wanted,
                         const RunResult& found, bool keep_rules) {
  constexpr uint64_t kNoLimit = ~uint64_t{0};
  const Judge judge = judge_of(registry, wanted);
  // A listed fault can be moved, and under another seed it hits a node in another state.
  const Reactions first = keep_rules                                     ? Reactions::all_kept
                          : has_chained_faults(failing, registry, found) ? Reactions::kept
                                                                         : Reactions::just_after;
  ExplicitRun out;
  for (const Reactions reactions :
       {Reactions::just_after, Reactions::at_once, Reactions::kept, Reactions::all_kept}) {
    if (reactions < first) continue;
    out.tree = concretise(failing, found, reactions);
    for (const char* key : {"about", "expect", "repro"}) out.tree.erase(key);
    out.trial = judge.try_out(out.tree, kNoLimit);
    ++out.replays;
    if (out.trial.ending == Ending::same) return out;
  }
  out.tree = failing.tree;
  set_seed(out.tree, failing.seed);
  for (const char* key : {"about", "expect", "repro"}) out.tree.erase(key);
  out.trial = judge.try_out(out.tree, kNoLimit);
  ++out.replays;
  return out;
}

Judge guarded_judge(const Scenario& failing, const Value& start, const Registry& registry,
                    const Wanted& wanted, Timing timing) {
  const Scenario scenario = read_scenario(start, failing.source, registry);
  RunSpec spec = candidate_spec(scenario, registry, wanted);
  if (!wanted.short_wait) spec.liveness.grace = wanted.skipped_grace;  // it has no faults
  const RunResult result = run(spec, scenario.seed);
  const auto within = [&](Timing kind) {
    return judge_of(registry, wanted,
                    std::make_shared<const Envelope>(failing, scenario, result, kind, registry));
  };
  Judge out = within(timing);
  if (!wanted.is_late) return out;
  // A candidate that is merely late too may differ very little; one that is stuck may differ more.
  out.confirms = [is_stuck = out.confirms, is_close = within(Timing::deadline).allows](
                     const Value& tree, const Trial& trial) {
    return is_close(tree) || is_stuck(tree, trial);
  };
  return out;
}

}  // namespace ordain::shrinking
