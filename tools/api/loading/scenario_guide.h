// The valid input that is printed with an error, so that one correction is enough.
#pragma once

#include <string>

#include "sim/scenario/protocol.h"

namespace ordain {

// Returns a story for the protocol that the tree names, with the words of other entries, or "".
std::string scenario_guide(const Value& tree, const Registry& registry);

// Returns what a command can choose for that protocol: settings, bundled scenarios and a story.
std::string system_guide(const Value& tree, const Registry& registry);

}  // namespace ordain
