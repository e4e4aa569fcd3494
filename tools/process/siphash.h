// SipHash-2-4 (Aumasson and Bernstein, 2012), a keyed hash for short messages. Its results reveal
// nothing about the key.
#pragma once

#include <bit>
#include <cstdint>
#include <cstring>
#include <string_view>

namespace ordain {

inline uint64_t siphash(uint64_t key_low, uint64_t key_high, std::string_view message) {
  uint64_t v0 = key_low ^ 0x736F6D6570736575, v1 = key_high ^ 0x646F72616E646F6D;
  uint64_t v2 = key_low ^ 0x6C7967656E657261, v3 = key_high ^ 0x7465646279746573;
  const auto round = [&] {
    v0 += v1, v2 += v3;
    v1 = std::rotl(v1, 13) ^ v0, v3 = std::rotl(v3, 16) ^ v2;
    v0 = std::rotl(v0, 32);
    v2 += v1, v0 += v3;
    v1 = std::rotl(v1, 17) ^ v2, v3 = std::rotl(v3, 21) ^ v0;
    v2 = std::rotl(v2, 32);
  };
  const auto take = [&](uint64_t next) {
    v3 ^= next;
    round(), round();
    v0 ^= next;
  };
  const uint64_t size = message.size();
  uint64_t word = 0;
  for (; message.size() >= sizeof word; message.remove_prefix(sizeof word)) {
    std::memcpy(&word, message.data(), sizeof word);
    take(word);
  }
  word = 0;
  if (!message.empty()) std::memcpy(&word, message.data(), message.size());
  take(word | size << 56);
  v2 ^= 0xFF;
  for (int i = 0; i < 4; ++i) round();
  return v0 ^ v1 ^ v2 ^ v3;
}

}  // namespace ordain
