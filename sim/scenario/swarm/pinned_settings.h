// Keeps a swarm from sampling a key that the command has set.
#pragma once

#include <string>

#include "sim/scenario/value.h"

namespace ordain {

// Removes the swarm's ranges for the key at `pointer`, and for the keys inside and around it.
// Returns whether it had any. The default swarm adds none for a key that an option has set.
bool pin_setting(Value& swarm, const std::string& pointer);

// Keeps the swarm's link faults and sampled links from being better than the network's `key`, if
// that is "delay" or "loss". The default swarm derives its own from the network.
void limit_swarm_links(Value& tree, const std::string& key);

}  // namespace ordain
