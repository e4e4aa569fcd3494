// The states that a search has visited, each as 70 bits of its hash (hash compaction: Wolper and
// Leroy, 1993). Six bits choose a shard, which stores the other 64. Threads may use different
// shards at the same time.
#pragma once

#include <array>
#include <cstdint>
#include <vector>

#include "sim/base/prefetch.h"
#include "sim/explore/exhaustive/state_hash.h"

namespace ordain {

class VisitedSet {
 public:
  static constexpr uint32_t kShardBits = 6, kShards = 1U << kShardBits;

  struct Entry {
    uint64_t value = 0;  // never 0, which marks a free slot
    uint32_t shard = 0;
  };
  // It takes the upper bits of both sums, which stay random if a key is added many times.
  static Entry entry_of(StateHash hash) {
    constexpr uint64_t kUpper = ~uint64_t{0} << 32;
    const uint64_t value = (hash.low & kUpper) | ((hash.high << kShardBits) >> 32);
    return {value == 0 ? 1 : value, static_cast<uint32_t>(hash.high >> (64 - kShardBits))};
  }

  void prefetch(Entry entry) const {
    const Shard& shard = shards_[entry.shard];
    prefetch_line(&shard.lines[entry.value >> shard.shift]);
  }
  bool contains(Entry entry) const {
    const Shard& shard = shards_[entry.shard];
    return shard.lines[shard.line_of(entry.value)].has(entry.value);
  }
  // Returns whether the entry is new.
  bool add(Entry entry) {
    Shard& shard = shards_[entry.shard];
    Line& line = shard.lines[shard.line_of(entry.value)];
    if (line.has(entry.value)) return false;
    line.append(entry.value);
    if (--shard.room == 0) shard.grow();
    return true;
  }
  uint64_t bytes() const;

  // Returns N such that the chance of any two of these states having the same entry is at most 1 in
  // N. Only then can a search miss a state.
  static uint64_t collision_odds(uint64_t states);

 private:
  // One line of the cache, filled from its start. It is read without a branch for each slot.
  struct alignas(64) Line {
    std::array<uint64_t, 8> slots{};

    uint64_t count(uint64_t value) const {
      uint64_t out = 0;
      for (const uint64_t slot : slots) out += slot == value ? 1 : 0;
      return out;
    }
    bool has(uint64_t value) const { return count(value) != 0; }
    void append(uint64_t value) { slots[slots.size() - count(0)] = value; }
  };
  static constexpr uint64_t kMostALine = 6;  // on average

  // Linear probing from the value's upper bits, so that growth reads and writes in order.
  struct alignas(64) Shard {
    std::vector<Line> lines = std::vector<Line>(2);
    uint32_t shift = 63;
    uint64_t room = 2 * kMostALine;

    // Returns the line that has the value, or else the one that is to take it.
    size_t line_of(uint64_t value) const {
      size_t at = value >> shift;
      while (!lines[at].has(value) && lines[at].slots.back() != 0)
        at = (at + 1) & (lines.size() - 1);
      return at;
    }
    void grow();
  };
  std::array<Shard, kShards> shards_;
};

}  // namespace ordain
