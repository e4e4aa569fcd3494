// The neighbours that the broadcast workload suggests to each server.
#pragma once

#include "protocols/maelstrom/config.h"

namespace ordain::maelstrom {

// Returns an object that maps each server's name to the names of its neighbours.
Value topology_map(Topology topology, const Roster& roster);

}  // namespace ordain::maelstrom
