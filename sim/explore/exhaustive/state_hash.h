// A global state's hash: the sum of a random key for each of its parts (Zobrist, 1970). A step
// changes few parts, so the hash of its result is known before that state is built.
#pragma once

#include <array>
#include <cstdint>
#include <span>

#include "sim/base/hash.h"

namespace ordain {

using StateWords = std::span<const uint32_t>;  // see global_model.h

struct StateHash {
  uint64_t high = 0, low = 0;

  static StateHash of(const void* data, uint64_t size) {
    const Digest128 digest = digest_bytes(static_cast<const char*>(data), size);
    return {digest.high, digest.low};
  }
  StateHash operator+(StateHash other) const { return {high + other.high, low + other.low}; }
  StateHash operator-(StateHash other) const { return {high - other.high, low - other.low}; }
  StateHash operator*(uint64_t times) const { return {high * times, low * times}; }
  StateHash& operator+=(StateHash other) { return *this = *this + other; }
  StateHash& operator-=(StateHash other) { return *this = *this - other; }
  friend auto operator<=>(const StateHash&, const StateHash&) = default;
  friend size_t hash_value(StateHash hash) { return static_cast<size_t>(hash.low); }
};

enum class StatePart : uint8_t { local, ledger, bound, message };

inline StateHash key_of(StatePart part, uint64_t number) {
  const std::array<uint64_t, 2> name{static_cast<uint64_t>(part), number};
  return StateHash::of(name.data(), sizeof name);
}

}  // namespace ordain
