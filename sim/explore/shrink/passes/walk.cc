// A story that is still too long to follow is one in which everything hangs together by chance:
// whatever goes, the messages after it are other ones. So nothing of its schedule is kept. Each
// step changes a few things and the seed, and the next goes on from there if that was smaller: a
// first-improvement local search (Hoos and Stuetzle, 2004), which drifts to stories that fail under
// many seeds, and from these more can go.
#include "sim/explore/shrink/edits.h"
#include "sim/explore/shrink/passes.h"
#include "sim/explore/shrink/tree.h"

namespace ordain::shrinking {
namespace {

constexpr uint64_t kStepsInVain = 1500;
constexpr uint64_t kStepsAtOnce = 8;
constexpr uint64_t kWalkSeeds = 1000;

Value one_step(const Search& search, uint64_t step) {
  struct Edit {
    void (*apply)(Draft&);
    uint64_t one_in;
  };
  constexpr Edit kEdits[] = {{other_servers, 6},  {fewer_overrides, 2}, {only_the_end, 4},
                             {other_duration, 2}, {fewer_faults, 3},    {less_noise, 3},
                             {one_fault, 8},      {calmer_clients, 2},  {fewer_keys, 2},
                             {plainer_config, 3}, {wider_delay, 6}};
  Draft draft{search.best(), Draws(~step), search};
  if (!draft.draws.one_in(8)) set_seed(draft.tree, 1 + draft.draws(kWalkSeeds));
  for (const Edit& edit : kEdits) {
    if (draft.draws.one_in(edit.one_in)) edit.apply(draft);
  }
  return std::move(draft.tree);
}

}  // namespace

void walk(Search& search) {
  uint64_t step = search.replays() << 32;  // another walk than the last one
  for (uint64_t in_vain = 0;
       in_vain < kStepsInVain && is_hard_to_follow(search.trial().size) && !search.over();) {
    std::vector<Value> candidates;
    while (candidates.size() < kStepsAtOnce) candidates.push_back(one_step(search, step++));
    in_vain += kStepsAtOnce;
    if (!search.first_smaller(candidates)) continue;
    in_vain = 0;
    if (!search.trial().in_liveness) truncate(search);
  }
}

}  // namespace ordain::shrinking
