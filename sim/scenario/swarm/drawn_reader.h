// Reads a scenario again with the settings that its swarm has drawn (swarm_ranges.h).
//
// A campaign does this at least once for each run, and most of the time would go into the swarm's
// fault rules. The rules that no setting can affect are therefore taken from the first reading.
#pragma once

#include <string>
#include <vector>

#include "sim/scenario/scenario.h"

namespace ordain {

class DrawnReader {
 public:
  // Requires a scenario with ranges, which outlives this object.
  DrawnReader(const Scenario& scenario, const Registry& registry);

  // Equals read_scenario() of the scenario's tree without its ranges. Throws InputError.
  Scenario read(const std::vector<std::string>& settings) const;

  // Equals read_scenario() of a drawn scenario's tree with further settings. Throws InputError.
  static Scenario read_again(const Scenario& drawn, const Registry& registry,
                             const std::vector<std::string>& settings);

 private:
  DrawnReader(const Scenario& scenario, const Registry& registry, bool may_keep_rules);
  bool can_keep(const FaultRule& rule);
  bool can_keep(NodeId node);

  const Scenario& scenario_;
  const Registry& registry_;
  std::vector<bool> kept_;       // by rule of the swarm
  uint32_t servers_needed_ = 0;  // for the kept rules to name the same nodes
  Value rest_;                   // the tree without the ranges and the kept rules
};

}  // namespace ordain
