// The local clocks of the nodes. A run pays for them only once some clock is inexact.
#pragma once

#include "sim/clock/clock.h"
#include "sim/clock/clock_config.h"
#include "sim/world/parts/environment.h"

namespace ordain::detail {

class Clocks {
 public:
  Clocks(ClockConfig config, uint32_t nodes) : config_(std::move(config)), nodes_(nodes) {}

  // Samples the skew and drift of each machine.
  void start(Environment& env);
  // Returns null while all clocks are exact.
  const Clock* find(NodeId node) const { return clocks_.empty() ? nullptr : &clocks_[node.value]; }
  Clock& change(NodeId node) {
    clocks_.resize(nodes_);
    return clocks_[node.value];
  }

 private:
  std::vector<Clock> clocks_;
  ClockConfig config_;
  uint32_t nodes_;
};

}  // namespace ordain::detail
