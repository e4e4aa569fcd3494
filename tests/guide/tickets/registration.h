// Tells the scenario layer about tickets.
#pragma once

#include <ordain/protocol.h>

namespace ordain::tickets {

void register_protocol(Registry& registry);
void register_replicated(Registry& registry);  // requires raft and tickets

}  // namespace ordain::tickets
