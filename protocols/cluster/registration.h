// Registers the protocol "cluster", whose servers and clients are those of a cluster file.
#pragma once

#include "protocols/cluster/layout.h"
#include "sim/scenario/protocol.h"

namespace ordain::cluster {

// With an empty layout, scenarios can be loaded but not run.
Protocol protocol(Layout layout);

// Registers it with an empty layout. Registry::replace() binds a cluster file later.
void register_protocol(Registry& registry);

}  // namespace ordain::cluster
