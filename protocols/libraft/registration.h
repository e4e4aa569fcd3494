// Registers libraft. The protocol is the same with and without the library, which only a run needs.
#pragma once

namespace ordain {
class Registry;
}

namespace ordain::libraft {

void register_protocol(Registry& registry);

}  // namespace ordain::libraft
