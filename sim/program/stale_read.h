// A read of a set that lacks an element which had been acknowledged or read before.
#pragma once

#include <string>

#include "sim/core/operation.h"

namespace ordain::hosting {

struct StaleRead {
  Duration age{};  // of the element, when the read was invoked; zero if no read is stale
  std::string element{};
  uint64_t acknowledgement = 0;  // its trace event
  OpRecord read{};               // its completion
};

}  // namespace ordain::hosting
