// Servers go: those stay that the story names most, and get the first names. What was only about
// the others goes with them. Smaller clusters are tried under a few seeds each. The first server
// often has a role of its own, so each size is also tried with it.
#include <algorithm>
#include <map>

#include "sim/explore/shrink/passes.h"
#include "sim/explore/shrink/rename.h"
#include "sim/explore/shrink/tree.h"

namespace ordain::shrinking {
namespace {

// Returns the servers of the last partition, taken from its sides in turn, so that any two or more
// from the front are still separated. Empty if no fault names sides.
std::vector<uint64_t> across_partition(const Value& tree, const Groups& nodes, uint64_t first) {
  std::vector<uint64_t> out;
  for (const Value& fault : faults_of(tree)) {
    const Value* sides = fault.at_pointer("/partition/groups");
    if (sides == nullptr) continue;
    std::multimap<size_t, uint64_t> by_turn;
    for (const Value& side : sides->items) {
      size_t turn = 0;
      for (const Value& name : side.is(Value::Kind::array) ? side.items : std::vector{side}) {
        const std::optional<NodeId> node = nodes.find(name.text);
        if (node && nodes.is_server(*node)) by_turn.emplace(turn++, first + node->value);
      }
    }
    out.clear();
    for (const auto& [turn, server] : by_turn) out.push_back(server);
  }
  return out;
}

}  // namespace

void fewer_nodes(Search& search) {
  constexpr uint64_t kOtherSeeds = 3;
  constexpr uint64_t kSmall = 5;  // above it, half of the remaining difference is added
  const Value base = search.best();
  const uint64_t servers = number_at(base, "/nodes", 1);
  const uint64_t first = search.trial().nodes[0].naming.from_zero ? 0 : 1;
  const std::vector<uint64_t> order = servers_to_keep(base, search.trial().nodes, first);
  const std::vector<uint64_t> across = across_partition(base, search.trial().nodes, first);
  std::vector<Value> candidates;
  const auto add = [&](const std::vector<uint64_t>& kept) {
    Value smaller = with_nodes(base, 'n', servers, kept, first);
    smaller.set("nodes", count_value(kept.size()));
    for (Value& tree : with_seeds(smaller, kOtherSeeds)) candidates.push_back(std::move(tree));
  };
  for (uint64_t n = 2; n < servers; n = n < kSmall ? n + 1 : (n + servers + 1) / 2) {
    if (n <= across.size()) add({across.begin(), across.begin() + static_cast<ptrdiff_t>(n)});
    std::vector<uint64_t> kept(order.begin(), order.begin() + static_cast<ptrdiff_t>(n));
    add(kept);
    if (std::count(kept.begin(), kept.end(), first) > 0) continue;
    kept.back() = first;
    add(kept);
  }
  search.first_of(candidates);
}

}  // namespace ordain::shrinking
