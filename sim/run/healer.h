// Chooses the nodes that are healed for the liveness check, and names them to the properties.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "sim/run/monitor.h"

namespace ordain::detail {

class Healer {
 public:
  struct Needs {  // see GroupSpec
    uint32_t clients = 0;
    uint32_t quorum = 0;
    bool awaits_recovery = false;
    std::function<bool(const std::vector<NodeId>&)> can_progress;
    bool shutdowns = true;
  };
  struct Outcome {
    std::vector<NodeId> core;
    std::string no_progress;     // why liveness cannot be checked; "" if it can
    std::string damaged_quorum;  // why a pending liveness property is no violation; "" if it is one
  };

  Healer(const RunSpec& spec, bool needs_sound_quorum);
  Outcome choose(World& world, Monitor& monitor) const;

 private:
  std::vector<Needs> needs_;  // by group
  bool needs_sound_quorum_;
};

}  // namespace ordain::detail
