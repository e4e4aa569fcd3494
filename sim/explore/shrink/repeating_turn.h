// Finds the cycle of a storm that ends too late, in the kinds of the facts that prove its
// violation. A storm that never ends is a livelock (sim/check/livelock.h).
//
// A kind recurs if it occurs at least three times. A turn is a stretch with every recurring kind.
// There is a cycle if at least two kinds recur, in at least three turns that do not overlap.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <set>
#include <vector>

namespace ordain::shrinking {

// Returns the last place of each recurring kind, in increasing order, or nothing without a cycle.
inline std::vector<size_t> last_turn(const std::vector<uint64_t>& kinds) {
  constexpr size_t kFewestTurns = 3;
  std::map<uint64_t, size_t> recurring;
  for (const uint64_t kind : kinds) ++recurring[kind];
  std::erase_if(recurring, [](const auto& entry) { return entry.second < kFewestTurns; });
  if (recurring.size() < 2) return {};
  std::vector<size_t> places;
  std::set<uint64_t> in_turn;
  size_t turns = 0;
  for (size_t at = kinds.size(); at-- > 0;) {
    if (!recurring.contains(kinds[at]) || !in_turn.insert(kinds[at]).second) continue;
    if (turns == 0) places.insert(places.begin(), at);
    if (in_turn.size() < recurring.size()) continue;
    in_turn.clear();
    if (++turns == kFewestTurns) return places;
  }
  return {};
}

}  // namespace ordain::shrinking
