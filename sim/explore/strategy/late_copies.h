// Duplicates many messages and lets the copies arrive late. A stale message is the cause of many
// bugs, but delaying enough originals to find them would stop all progress. A copy costs none.
//
// Only a link that may duplicate and has a long tail of delays gets copies, within that tail.
#pragma once

#include "sim/net/network.h"
#include "sim/scenario/scenario.h"

namespace ordain {

// Whether answer() samples the copies' delays, or they are aimed at facts (echoes.h).
enum class CopyTiming : uint8_t { sampled, aimed };

class LateCopies {
 public:
  // Whether the scenario or its swarm has both duplicates and a long tail.
  static bool are_possible(const Scenario& scenario, CopyTiming timing);
  // Returns the longest delay that the scenario allows between servers at any time, or 0. A rule
  // whose faults overlap may fire at any time, unless a protocol assumes synchrony
  // (fault_source.h).
  static Duration tail_between_servers(const Scenario& scenario, const Registry& registry);

  // `swarm` outlives this object.
  LateCopies(const SwarmSpec& swarm, uint64_t key, CopyTiming timing)
      : swarm_(&swarm), key_(key), timing_(timing) {}

  // Whether this kind of the swarm provides the duplicates or the tail.
  bool need(uint32_t kind) const;
  // Answers a choice about a message, as Strategy::answer does.
  bool answer(const Site& site, const Network& network, uint64_t& value);

 private:
  const SwarmSpec* swarm_;
  uint64_t key_;
  CopyTiming timing_;
  uint64_t added_ = 0;  // copies
};

}  // namespace ordain
