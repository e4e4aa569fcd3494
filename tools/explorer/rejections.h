// Finds the steps in which a node rejects a forged message: it receives a message with an invalid
// signature, does nothing, and keeps its state. The trace has no event for that.
#pragma once

#include <optional>
#include <vector>

#include "sim/world/world.h"
#include "tools/explorer/moment.h"

namespace ordain::explorer {

class Rejections {
 public:
  // Call it after each step, in their order.
  std::optional<Moment> take(const World& world, uint32_t step, const Names& names);

 private:
  std::vector<uint64_t> states_;  // each node's hash; empty until a server is Byzantine
};

}  // namespace ordain::explorer
