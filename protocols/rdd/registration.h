// Tells the scenario layer about resilient distributed datasets.
#pragma once

#include <memory>
#include <string>

#include "protocols/rdd/functions/all.h"
#include "sim/scenario/protocol.h"

namespace ordain::rdd {

// The protocol with these functions: for those of your own, under a name of your own.
Protocol protocol(std::string name, const Functions& functions);

void register_protocol(Registry& registry);

}  // namespace ordain::rdd
