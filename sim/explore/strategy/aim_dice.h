// A sequence of random numbers for a strategy's own decisions, which no seeded choice shares.
#pragma once

#include <algorithm>
#include <bit>
#include <cstdint>
#include <vector>

#include "sim/base/rng.h"

namespace ordain {

class AimDice {
 public:
  explicit AimDice(uint64_t key) : key_(key) {}
  uint64_t under(uint64_t bound) { return below(draw(key_, rolls_++), bound); }
  bool percent(uint64_t chance) { return under(100) < chance; }
  uint64_t between(uint64_t low, uint64_t high) { return low + under(high - low + 1); }
  // Each doubling in the range is equally likely. Requires 1 <= low <= high.
  uint64_t logarithmic(uint64_t low, uint64_t high) {
    const uint64_t from = low << under(static_cast<uint64_t>(std::bit_width(high / low)));
    return between(from, std::min(high, 2 * from - 1));
  }
  size_t one_of(const std::vector<size_t>& all) { return all[under(all.size())]; }

 private:
  uint64_t key_;
  uint64_t rolls_ = 0;
};

}  // namespace ordain
