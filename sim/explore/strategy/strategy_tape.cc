#include "sim/explore/strategy/strategy_tape.h"

namespace ordain {

bool StrategyTape::flag(bool value) {
  if (replays_) return next_ < bits_.size() && bits_[next_++] == '1';
  bits_ += value ? '1' : '0';
  return value;
}

uint64_t StrategyTape::fixed(uint64_t value, uint64_t width) {
  uint64_t out = 0;
  while (width-- > 0) out = out * 2 + (flag(((value >> width) & 1) != 0) ? 1 : 0);
  return out;
}

// Uses the exponential Golomb code.
uint64_t StrategyTape::number(uint64_t value) {
  uint64_t width = 0;
  while (width < 63 && !flag((value + 1) >> width == 1)) ++width;
  return (uint64_t{1} << width) + fixed(value + 1, width) - 1;
}

}  // namespace ordain
