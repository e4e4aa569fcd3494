// Seeded decisions about where a TCP sender's segments end, and which writes share a segment.
//
// Each result is one that Linux can give on some path. Most boundaries between segments are left
// out, as a receiver that runs late would not notice them, because each packet costs an event.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>

#include "tools/programs/runner/os.h"

namespace ordain::runner::transport {

class Segmenter {
 public:
  static constexpr size_t kSmallestSegment = 48;  // tcp_min_snd_mss
  static constexpr size_t kEthernetSegment = 1'460;

  explicit Segmenter(uint64_t seed) : random_(seed) {}

  // Notes that a write begins at this sequence number, behind data that has not been sent.
  void note_boundary(uint64_t sequence) {
    if (random_.next() % ++boundaries_ == 0) boundary_ = sequence;
  }

  // Returns how many of the `size` new bytes at `sequence` the next segment carries.
  size_t next_size(uint64_t sequence, size_t size) {
    boundaries_ = 0;
    if (sequence < boundary_ && boundary_ < sequence + size && one_in(8))
      return boundary_ - sequence;
    if (size <= kSmallestSegment || !one_in(size > kEthernetSegment ? 4 : 16)) return size;
    // Half of the cuts are near the end, where a delimiter or the next header is likely.
    const size_t most = size - kSmallestSegment;
    return size - 1 - random_.next() % (one_in(2) ? most : std::min<size_t>(most, 8));
  }

  // Returns whether a small write waits for an acknowledgement (Nagle's algorithm). Otherwise, the
  // peer counts as having acknowledged at once.
  bool delays_write() { return one_in(4); }

 private:
  bool one_in(uint64_t count) { return random_.next() % count == 0; }

  SplitMix random_;
  uint64_t boundary_ = 0, boundaries_ = 0;  // a uniform sample, and the number of candidates
};

}  // namespace ordain::runner::transport
