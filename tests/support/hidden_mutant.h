// Protocols with a bug that no scenario names, as a user's own protocol has it: code that is given
// such a registry cannot switch the bug off.
#pragma once

#include <string>

#include "sim/scenario/scenario.h"

namespace ordain::test {

// Returns the protocols of `registry` with this mutant always on, and with no mutant listed.
Registry with_hidden_mutant(const Registry& registry, const std::string& mutant);

}  // namespace ordain::test
