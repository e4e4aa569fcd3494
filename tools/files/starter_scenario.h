// The shortest useful scenario of any protocol.
#pragma once

#include "sim/scenario/protocol.h"
#include "sim/scenario/value.h"

namespace ordain {

// Returns a scenario with the protocol's name, a small cluster, the default swarm, and clients if
// the protocol has a workload.
Value starter_scenario(const Protocol& protocol);

}  // namespace ordain
