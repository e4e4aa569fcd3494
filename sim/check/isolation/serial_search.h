// Searches for a serial order of a short history by executing it. Unlike the dependency graph, this
// works if a key gets the same value twice, as it may in a story.
#pragma once

#include <optional>
#include <vector>

#include "sim/core/transaction.h"

namespace ordain::check::isolation {

struct TimedTransaction {
  ordain::Transaction parts{};
  uint32_t invoked = 0;
  std::optional<uint32_t> completed{};  // none: it may or may not have taken effect
};

// Returns whether an order that respects real time explains every read, or nothing if the budget
// runs out. Requires the history in the order of invocation, without failed transactions.
std::optional<bool> has_strict_serial_order(const std::vector<TimedTransaction>& history);

}  // namespace ordain::check::isolation
