// Registers the protocol "ballots" under the name that the program of `ordain new` calls.
#pragma once

#include <ordain/protocol.h>

namespace app {

void register_protocol(ordain::Registry& registry);

}  // namespace app
