// The bits of a strategy's learned state that one run has used. A seed token carries them.
//
// A strategy passes each such value through the tape and uses the result. A recording tape stores
// the value and returns it. A replaying tape ignores the value and returns the stored one, so the
// same code makes a new strategy repeat the run.
#pragma once

#include <cstdint>
#include <string>
#include <utility>

namespace ordain {

class StrategyTape {
 public:
  StrategyTape() = default;
  // Replays `bits`, a string of '0' and '1', and then zeros.
  explicit StrategyTape(std::string bits) : bits_(std::move(bits)), replays_(true) {}

  bool flag(bool value);
  uint64_t fixed(uint64_t value, uint64_t width);  // the value's low `width` bits, at most 64
  uint64_t number(uint64_t value);                 // below 2^64 - 1; a smaller one takes fewer bits

  // Returns the bits that are recorded, or not yet replayed.
  std::string rest() const { return bits_.substr(next_); }

 private:
  std::string bits_;
  size_t next_ = 0;
  bool replays_ = false;
};

}  // namespace ordain
