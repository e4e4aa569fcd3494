// Ends a system's campaign after a few message storms, each of which costs as much as many runs.
//
// The rule needs only whole blocks, so jobs, shards and `merge` agree. A block ends at its own
// third storm. A block does not count if the system's earlier blocks have three storms together.
#pragma once

#include <map>
#include <utility>
#include <vector>

#include "sim/explore/campaign/system_campaign.h"

namespace ordain {

inline constexpr uint64_t kMostStorms = 3;

// Counts only the storms that the scenario does not expect.
uint64_t storms_in(const ScenarioOutcome& outcome);

class StormCount {
 public:
  void add_scenario(SystemRange system, ScenarioRole role);  // in the order of their numbers
  void add(size_t scenario, uint64_t block, uint64_t storms);
  bool is_empty() const { return storms_.empty(); }
  bool excludes(size_t scenario, uint64_t block) const;

 private:
  std::vector<std::pair<size_t, bool>> groups_;  // by scenario; equal ones share their storms
  std::map<std::pair<uint64_t, size_t>, uint64_t> storms_;  // by block and scenario
};

}  // namespace ordain
