// Finds the properties that the author of an expectation may not have known.
#pragma once

#include <string>
#include <vector>

#include "sim/scenario/protocol.h"

namespace ordain {

// Returns the properties that are newer than `expected`, except those named in `list`, which is the
// scenario's "properties" or null.
std::vector<std::string> newer_properties(const std::string& expected,
                                          const std::vector<const Protocol*>& protocols,
                                          const Value* list);

}  // namespace ordain
