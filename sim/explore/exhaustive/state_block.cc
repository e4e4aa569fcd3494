#include "sim/explore/exhaustive/state_block.h"

#include <algorithm>
#include <functional>
#include <numeric>

namespace ordain {

PackedBlock::PackedBlock(const StateBlock& block)
    : low_halves_(block.words.begin(), block.words.end()), offsets_(block.offsets) {
  const std::vector<uint32_t>& words = block.words;
  if (std::accumulate(words.begin(), words.end(), 0U, std::bit_or()) <= UINT16_MAX) return;
  for (uint32_t place = 0; place < words.size(); ++place) {
    if (words[place] > UINT16_MAX) large_words_.push_back({place, words[place]});
  }
  large_words_.shrink_to_fit();
}

void PackedBlock::unpack(uint32_t begin, uint32_t end, StateBlock& out) const {
  const uint32_t first = offsets_[begin], last = offsets_[end];
  const auto target = static_cast<uint32_t>(out.words.size());
  out.words.insert(out.words.end(), low_halves_.begin() + first, low_halves_.begin() + last);
  auto large = std::partition_point(large_words_.begin(), large_words_.end(),
                                    [&](LargeWord word) { return word.place < first; });
  for (; large != large_words_.end() && large->place < last; ++large)
    out.words[target + large->place - first] = large->value;
  for (uint32_t i = begin + 1; i <= end; ++i) out.offsets.push_back(target + offsets_[i] - first);
}

uint64_t PackedBlock::bytes() const {
  return low_halves_.size() * sizeof(uint16_t) + large_words_.size() * sizeof(LargeWord) +
         offsets_.size() * sizeof(uint32_t);
}

}  // namespace ordain
