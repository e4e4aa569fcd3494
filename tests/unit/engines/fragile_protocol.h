// A user's protocol "fragile", whose node n2 makes the mistake /config/does in /config/in.
#pragma once

#include <atomic>

#include "sim/scenario/protocol.h"

namespace ordain::test {

void register_fragile(Registry& registry);

// "read_file" copies a byte from one of these descriptors to the other.
inline constexpr int kFragileInput = 40, kFragileLog = 41;

inline std::atomic<int> fragile_mistakes = 0;  // how many this process has begun

}  // namespace ordain::test
