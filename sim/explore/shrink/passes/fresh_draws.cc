// Where a story still has several faults or operations, stories near it are drawn: another seed,
// and at once a few changes that do not help one by one (fewer faults, and clients that begin at
// one of them; no message lost, but slower links; one fault in place of many drops). Delta
// debugging ends where no single step helps; this is the step of iterated local search (Lourenco,
// Martin and Stuetzle, 2003) that leaves such a place. A fixed number of draws from a stream of
// their own, so that the outcome is a function of the story. Costs nothing where little is left.
#include <algorithm>

#include "sim/explore/shrink/edits.h"
#include "sim/explore/shrink/passes.h"
#include "sim/explore/shrink/tree.h"

namespace ordain::shrinking {
namespace {

constexpr uint64_t kFewFaults = 2;
constexpr uint64_t kFewOperations = 3;
constexpr uint64_t kMany = 7;  // faults or operations
constexpr uint64_t kStories = 200;
constexpr uint64_t kMoreStories = 400;  // where there are many
constexpr uint64_t kSlowStories = 200;  // whose runs go on until a goal is missed
constexpr uint64_t kSeeds = 64;

Value fresh_story(const Search& search, uint64_t story) {
  Draft draft{search.best(), Draws(story), search};
  other_duration(draft);
  set_seed(draft.tree, 1 + draft.draws(kSeeds));
  if (draft.draws.one_in(4)) other_servers(draft);
  fewer_overrides(draft);
  fewer_faults(draft);
  if (draft.tree.find("overrides") == nullptr && draft.draws.one_in(2)) one_fault(draft);
  calmer_clients(draft);
  if (draft.draws.one_in(4)) wider_delay(draft);
  return std::move(draft.tree);
}

}  // namespace

void fresh_draws(Search& search) {
  const StorySize& size = search.trial().size;
  if (size.faults <= kFewFaults && size.operations <= kFewOperations) return;
  const bool many = std::max(size.faults, size.operations) > kMany;
  const uint64_t most = search.trial().in_liveness ? kSlowStories : many ? kMoreStories : kStories;
  std::vector<Value> stories;
  for (uint64_t story = 0; story < most; ++story) {
    stories.push_back(fresh_story(search, story));
  }
  // Each that is smaller than those before it; the other passes go on from the last.
  while (const std::optional<size_t> found = search.first_smaller(stories)) {
    stories.erase(stories.begin(), stories.begin() + static_cast<ptrdiff_t>(*found) + 1);
  }
}

}  // namespace ordain::shrinking
