// Guesses a linearization of a register's history in one pass, without backtracking. Internal.
//
// A read takes its place as soon as the register has its value, and an update when it returns. If a
// returning operation needs another value, the shortest chain of open or indeterminate updates that
// leads there goes first. So updates that nobody needs cost nothing, however many there are.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "sim/check/lin/compile.h"

namespace ordain::check::lin {

struct GreedyGuess {
  std::vector<uint32_t> order;  // indexes into History::operations
  uint64_t steps = 0;
};

// Returns nothing if it gets stuck or runs out of steps, which proves nothing.
std::optional<GreedyGuess> guess_order(const RegisterOps& ops, uint64_t max_steps);

}  // namespace ordain::check::lin
