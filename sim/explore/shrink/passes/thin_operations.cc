// Tries a few operations in place of a busy run of programs. Halving such a run takes a dozen long
// replays, which may be the whole budget, although most bugs need no load.
#include <algorithm>

#include "sim/explore/shrink/passes.h"
#include "sim/explore/shrink/tree.h"

namespace ordain::shrinking {
namespace {

constexpr uint64_t kKeptOperations = 16;

// Returns the first of so many parts of the run, with a few operations spread over it.
Value thinned(Value tree, uint64_t parts) {
  const uint64_t clients = number_at(tree, "/clients/count", 1);
  const uint64_t operations = number_at(tree, "/clients/operations", 0) / parts;
  // The clients take the numbers in turn, so this stride moves on to the next client.
  const uint64_t stride = operations / kKeptOperations / clients * clients + 1;
  Value numbers = Value::array();
  for (uint64_t number = 0; number < operations; number += stride) {
    if (numbers.items.size() < kKeptOperations) numbers.items.push_back(count_value(number));
  }
  const int64_t end = time_at(tree, "duration").ns / static_cast<int64_t>(parts);
  if (parts > 1) tree.set("duration", duration_value(Duration{end / ms * ms + ms}));
  return with_member(std::move(tree), "clients", "only", std::move(numbers));
}

}  // namespace

void thin_operations(Search& search) {
  constexpr uint64_t kBusy = 8 * kKeptOperations, kShortPart = 4, kOtherSeeds = 7;
  const uint64_t operations =
      std::min(search.trial().size.operations, number_at(search.best(), "/clients/operations", 0));
  // A crash point names a call of this very run.
  if (operations < kBusy || !search.trial().crash_points.empty()) return;
  // Together, the attempts cost about as much as two replays of the busy run.
  const uint64_t last = search.work() + 2 * search.trial().work, before = search.replays();
  const uint64_t improvements = search.improvements();
  for (const Value& tree : with_seeds(search.best(), kOtherSeeds)) {
    if (search.work() >= last || search.improvements() != improvements) break;
    // The whole duration keeps the faults that come late.
    search.first_of({thinned(tree, kShortPart), thinned(tree, 1)});
  }
  search.exempt(search.replays() - before);
}

}  // namespace ordain::shrinking
