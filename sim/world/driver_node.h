// A lab's driver: the last node of a Maelstrom test, which faults spare.
#pragma once

#include "sim/core/fact.h"
#include "sim/core/group.h"
#include "sim/net/network_config.h"

namespace ordain {

inline constexpr std::string_view kDriverName = "driver";

// The message with which the world informs the driver, at the instant of the crash.
struct ServerCrashed {
  NodeId server;
};
BOOST_DESCRIBE_STRUCT(ServerCrashed, (), (server))

// Returns kNoNode if there is none.
NodeId driver_node(const Groups& groups);

// Turns off loss, duplication and corruption on its links. Only a fault can turn them on again.
void spare_driver_links(const Groups& groups, NetworkConfig& network);

// Returns the fault target `reporter`. For the driver's facts, that is the first server that they
// name, or kNoNode.
NodeId targeted_reporter(const Groups& groups, const FactEvent& event);

}  // namespace ordain
