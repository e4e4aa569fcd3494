// A typical first version of a protocol: the server stores its whole growing state at each write,
// and the clients have a fixed pace and ignore the scenario's number of operations.
#pragma once

#include <string>

#include "sim/scenario/scenario.h"

namespace ordain::test {

const Registry& ledger_registry();

// Returns a scenario with the default swarm, in which entries are archived after `retention`. With
// the setting /config/forgets=true, the server executes the retry of an archived entry again.
Scenario ledger_scenario(const std::string& retention, std::vector<std::string> settings = {});

}  // namespace ordain::test
