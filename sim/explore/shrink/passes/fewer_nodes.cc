// Servers go: those stay that the story names most, and get the first names. What was only about
// the others goes with them. Smaller clusters are tried under a few seeds each. The first server
// often has a role of its own, so each size is also tried with it.
#include <algorithm>

#include "sim/explore/shrink/passes.h"
#include "sim/explore/shrink/rename.h"
#include "sim/explore/shrink/tree.h"

namespace ordain::shrinking {
void fewer_nodes(Search& search) {
  constexpr uint64_t kOtherSeeds = 3;
  const Value base = search.best();
  const uint64_t servers = number_at(base, "/nodes", 1);
  const std::vector<uint64_t> order = by_mentions(base, 'n', servers);
  std::vector<Value> candidates;
  const auto add = [&](const std::vector<uint64_t>& kept) {
    Value smaller = with_nodes(base, 'n', servers, kept);
    smaller.set("nodes", count_value(kept.size()));
    for (Value& tree : with_seeds(smaller, kOtherSeeds)) candidates.push_back(std::move(tree));
  };
  for (uint64_t n = 2; n < servers; ++n) {
    std::vector<uint64_t> kept(order.begin(), order.begin() + static_cast<ptrdiff_t>(n));
    add(kept);
    if (std::count(kept.begin(), kept.end(), 1) > 0) continue;
    kept.back() = 1;
    add(kept);
  }
  search.first_of(candidates);
}

}  // namespace ordain::shrinking
