// Finds the values whose hashes a protocol's facts may report, such as the commands in a message.
#pragma once

#include <map>

#include "sim/core/payload.h"

namespace ordain {

// Adds the payload and all payloads inside it, by their hashes.
void add_nested_payloads(const Payload& outer, std::map<uint64_t, Payload>& out);

}  // namespace ordain
