// Lists of whole global states.
#pragma once

#include <cstdint>
#include <vector>

#include "sim/explore/exhaustive/state_hash.h"

namespace ordain {

struct StateBlock {
  std::vector<uint32_t> words;
  std::vector<uint32_t> offsets{0};  // of each state, and of the end

  uint32_t size() const { return static_cast<uint32_t>(offsets.size() - 1); }
  StateWords operator[](uint32_t i) const {
    return {words.data() + offsets[i], offsets[i + 1] - offsets[i]};
  }
  // Makes a state of the words that follow the last one.
  void end_state() { offsets.push_back(static_cast<uint32_t>(words.size())); }
  void clear() {
    words.clear();
    offsets.resize(1);
  }
};

// The same in about half the memory, because nearly all words fit in 16 bits.
class PackedBlock {
 public:
  explicit PackedBlock(const StateBlock& block);

  // Appends the states from `begin` to before `end`.
  void unpack(uint32_t begin, uint32_t end, StateBlock& out) const;
  uint32_t size() const { return static_cast<uint32_t>(offsets_.size() - 1); }
  uint64_t bytes() const;

 private:
  struct LargeWord {
    uint32_t place, value;
  };
  std::vector<uint16_t> low_halves_;
  std::vector<LargeWord> large_words_;  // by place
  std::vector<uint32_t> offsets_;
};

}  // namespace ordain
