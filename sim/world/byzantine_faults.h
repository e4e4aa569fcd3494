// Chooses and counts Byzantine servers. byzantine_nodes.h has what they do.
#pragma once

#include "sim/world/world.h"

namespace ordain {

// Why a count such as "f" selects no server.
inline constexpr const char* kToleranceUsedUp =
    R"(the protocol tolerates no further Byzantine server; set "count" to a number)";

struct ByzantineFaults {
  // Such a rule is applied before the nodes start, because on_start() may already send.
  static bool precedes_start(const FaultRule& rule);
  // Returns the fault with named servers and behaviours.
  static faults::Byzantine drawn(const World& world, faults::Byzantine fault, StrikeId id,
                                 NodeId reporter);
  static uint32_t count(const World& world, uint16_t group);
  static bool exceeds_tolerance(const World& world, const std::vector<NodeId>& servers);
  // Within the tolerance, new faulty servers share max_down with the honest ones that are down.
  static bool obeys_max_down(const World& world, const std::vector<NodeId>& servers);
};

}  // namespace ordain
