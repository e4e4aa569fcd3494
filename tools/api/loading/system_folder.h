// Sorts a protocol's files in its system's folder: a bundled one, or that of the user's project.
#pragma once

#include <string>
#include <vector>

#include "sim/scenario/protocol.h"

namespace ordain {

// Returns the swarms of a protocol with `uses_project_scenarios` that expect a pass, swarm.json
// first. Returns nothing for another protocol, or if that file is missing or belongs to another.
std::vector<std::string> project_swarms(const Protocol& protocol);

// Returns the protocol's scenarios that are neither swarms nor repros, as `run` takes them, and
// the files that name none of the registry's protocols. Throws InputError for one that is not JSON.
std::vector<std::string> single_scenarios(const Protocol& protocol, const Registry& registry);

}  // namespace ordain
