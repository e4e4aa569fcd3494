// A user's protocol "fragile", whose node n2 makes the mistake /config/does in /config/in.
#pragma once

#include "sim/scenario/protocol.h"

namespace ordain::test {

void register_fragile(Registry& registry);

}  // namespace ordain::test
