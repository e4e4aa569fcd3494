// The keys that are reserved for the liveness check's own operations.
#pragma once

#include <cstdint>
#include <string>

namespace ordain {

inline constexpr uint64_t kFirstLivenessKey = uint64_t{1} << 40, kLivenessKeys = uint64_t{1} << 24;

// Returns "check4" for such a key, and "" for any other.
inline std::string liveness_key_name(uint64_t key) {
  const uint64_t index = key - kFirstLivenessKey;
  return index < kLivenessKeys ? "check" + std::to_string(index) : "";
}

}  // namespace ordain
