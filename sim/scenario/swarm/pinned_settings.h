// Keeps a swarm from sampling a key that the command has set.
#pragma once

#include <string>

#include "sim/scenario/value.h"

namespace ordain {

// Removes the swarm's ranges for the key at `pointer`, and for the keys inside and around it.
// Returns whether it had any. The default swarm adds none for a key that an option has set.
bool pin_setting(Value& swarm, const std::string& pointer);

}  // namespace ordain
