// What follows an error that has no suggestion: one valid example, and the `list` command. A system
// has several names, so each `system` below is the one that the user typed.
#pragma once

#include <string>
#include <vector>

#include "sim/base/error.h"
#include "sim/scenario/protocol.h"

namespace ordain {

// These return the system of a file, and of a name such as "spark/join", or "".
std::string system_in_file(const Value& tree);
std::string system_in_name(const std::string& word, const Registry& registry);

// Readers know only a protocol's registered name. This puts the user's name in its place.
std::vector<Problem> with_system_name(std::vector<Problem> problems, const std::string& system,
                                      const Registry& registry);

// Returns the system's `list` command, after a valid story if an entry is wrong. Returns "" if each
// problem of the file has a suggestion.
std::string scenario_guide(const Value& tree, const std::vector<Problem>& problems,
                           const Registry& registry);

}  // namespace ordain
