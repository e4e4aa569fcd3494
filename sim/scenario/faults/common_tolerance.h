// The faults that all groups of a scenario tolerate, in every configuration that it may draw.
#pragma once

#include <algorithm>
#include <cstdint>

#include "sim/scenario/scenario.h"

namespace ordain::default_swarm {

struct Kind {
  const char* name;
  bool Tolerance::*tolerated;
};

inline constexpr Kind kKinds[] = {
    {"loss", &Tolerance::loss},
    {"duplication", &Tolerance::duplication},
    {"reordering", &Tolerance::reordering},
    {"long_delays", &Tolerance::long_delays},
    {"partitions", &Tolerance::partitions},
    {"pauses", &Tolerance::pauses},
    {"crashes", &Tolerance::crashes},
    {"corruption", &Tolerance::corruption},
    {"slow_nodes", &Tolerance::slow_nodes},
    {"torn_writes", &Tolerance::torn_writes},
    {"bit_rot", &Tolerance::bit_rot},
    {"clock_skew", &Tolerance::clock_skew},
    {"clock_drift", &Tolerance::clock_drift},
    {"client_pauses", &Tolerance::client_pauses},
    {"client_crashes", &Tolerance::client_crashes},
    {"workloads", &Tolerance::workloads},
    {"cluster_sizes", &Tolerance::cluster_sizes},
    {"settings", &Tolerance::settings},
    {"long_runs", &Tolerance::long_runs},
    {"buggify", &Tolerance::buggify},
    {"partial_broadcasts", &Tolerance::partial_broadcasts},
};

// The strictest of several limits on a number of servers, in the terms of MaxDown.
class ServerLimit {
 public:
  void restrict_to(uint32_t limit, uint32_t servers) {
    lowest_ = std::min(lowest_, limit);
    count_ = std::min(count_, limit == MaxDown::kMinority ? (servers - 1) / 2 : limit);
  }
  // Returns the number of servers that every limit allows.
  uint32_t count() const { return count_; }
  // Returns kMinority if no limit is a number, and otherwise count().
  uint32_t setting() const { return lowest_ == MaxDown::kMinority ? lowest_ : count_; }

 private:
  uint32_t lowest_ = MaxDown::kUnlimited;
  uint32_t count_ = MaxDown::kUnlimited;
};

struct CommonTolerance {
  Tolerance kinds = Tolerance::everything();  // `down` replaces its max_down
  ServerLimit down;
  ServerLimit damaged;
  bool always_clients = true;

  void restrict_to(const Scenario& scenario, const Registry& registry);
  // Returns whether this allows all that `other` does.
  bool covers(const CommonTolerance& other) const;
};

}  // namespace ordain::default_swarm
