#pragma once

#include <ordain/protocol.h>

namespace app {

// Makes the protocol "my_protocol" available to scenarios.
void register_protocol(ordain::Registry& registry);

}  // namespace app
