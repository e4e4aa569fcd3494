// Generates scenarios/REFERENCE.md from the tables of keys and the registry.
#pragma once

#include <string>

#include "sim/scenario/protocol.h"

namespace ordain {

std::string scenario_reference(const Registry& registry);

}  // namespace ordain
