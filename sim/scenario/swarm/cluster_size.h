// What keeps a swarm to one number of servers.
#pragma once

#include <string>

#include "sim/scenario/scenario.h"

namespace ordain {

// Returns the pointer of a key that may depend on the number of servers, or "" if there is none.
// `written` is the scenario's tree as its author wrote it.
std::string key_that_fixes_size(const Value& written, const Protocol& protocol);

// Returns the end of the sentence "every run had 3 servers", which says how to try other sizes. It
// is empty if the scenario has no swarm, or if its size is deliberate or cannot change.
std::string size_advice(const Scenario& scenario, const Registry& registry);

}  // namespace ordain
