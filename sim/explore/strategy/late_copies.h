// Duplicates many messages and lets the copies arrive late. A stale message is the cause of many
// bugs, but delaying enough originals to find them would stop all progress. A copy costs none.
//
// Only a link that may duplicate and has a long tail of delays gets copies, within that tail.
#pragma once

#include "sim/net/network.h"
#include "sim/scenario/scenario.h"

namespace ordain {

class LateCopies {
 public:
  // Whether the scenario or its swarm has both duplicates and a long tail.
  static bool are_possible(const Scenario& scenario);

  // `swarm` outlives this object.
  LateCopies(const SwarmSpec& swarm, uint64_t key) : swarm_(&swarm), key_(key) {}

  // Whether this kind of the swarm provides the duplicates or the tail.
  bool need(uint32_t kind) const;
  // Answers a choice about a message, as Strategy::answer does.
  bool answer(const Site& site, const Network& network, uint64_t& value);

 private:
  const SwarmSpec* swarm_;
  uint64_t key_;
  uint64_t added_ = 0;  // copies
};

}  // namespace ordain
