// The faults in a scenario's "keep_faults", which every candidate must have unchanged. A lab's
// driver may reject correct code too if such a fault is missing, or comes at a fixed time.
#pragma once

#include <cstdint>
#include <map>

#include "sim/scenario/scenario.h"

namespace ordain::shrinking {

// By id. Each rule states its id, so its position does not matter.
using KeptFaults = std::map<uint64_t, Value>;

// Writes out the default for a scenario with a driver, which is all of its faults.
Scenario with_kept_faults_listed(Scenario scenario);

KeptFaults kept_faults_of(const Value& tree);
bool has_kept_faults(const Value& tree, const KeptFaults& required);

}  // namespace ordain::shrinking
