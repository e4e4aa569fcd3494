#include "sim/explore/exhaustive/visited_set.h"

#include <algorithm>
#include <utility>

namespace ordain {

void VisitedSet::Shard::grow() {
  const std::vector<Line> old = std::exchange(lines, std::vector<Line>(lines.size() * 2));
  --shift;
  room = old.size() * kMostALine;
  std::vector<uint8_t> used(lines.size());
  for (const Line& line : old) {
    for (const uint64_t value : line.slots) {
      if (value == 0) break;
      size_t at = value >> shift;
      while (used[at] == line.slots.size()) at = (at + 1) & (lines.size() - 1);
      lines[at].slots[used[at]++] = value;
    }
  }
}

uint64_t VisitedSet::bytes() const {
  uint64_t out = 0;
  for (const Shard& shard : shards_) out += shard.lines.size() * sizeof(Line);
  return out;
}

// There are fewer than states^2 / 2 pairs, and each collides with a chance of 2^-70.
uint64_t VisitedSet::collision_odds(uint64_t states) {
  constexpr uint64_t kMost = 1'000'000'000'000'000;  // any reader of JSON keeps it exact
  constexpr uint64_t kFactor = 4 * kShards;          // times 2^63 is 2^71
  const uint64_t count = std::max(states, kFactor);
  return std::min(kMost, (uint64_t{1} << 63) / count * kFactor / count);
}

}  // namespace ordain
