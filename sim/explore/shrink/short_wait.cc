#include "sim/explore/shrink/short_wait.h"

#include "sim/explore/shrink/tree.h"

namespace ordain::shrinking {

std::optional<ShortWait> find_short_wait(const Registry& registry, Wanted wanted,
                                         const Search& search) {
  if (wanted.is_late || !search.trial().in_liveness) return std::nullopt;
  const Value& tree = search.best();
  const Duration recovery = duration_of(tree.at_pointer("/config/recovery")).value_or(Duration{});
  for (LivenessWait wait : {LivenessWait{seconds(10), seconds(5)}, {seconds(30), seconds(30)}}) {
    wait.bound = wait.bound + recovery;  // the final reads begin only then
    if (search.is_stopped() || (wait.bound + wait.grace) * 2 > search.trial().waited) break;
    wanted.short_wait = wait;
    Trial trial = judge_of(registry, wanted).try_out(tree, UINT64_MAX);
    if (trial.ending == Ending::same) return ShortWait{std::move(wanted), std::move(trial)};
  }
  return std::nullopt;
}

}  // namespace ordain::shrinking
