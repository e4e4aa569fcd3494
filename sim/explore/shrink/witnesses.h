// Finds the witnesses of a violation whose property names none. A checker of histories names its
// own, because each of its checks may cost as much as the run. A property sees only facts,
// operations, crashes and restarts, so delta debugging on those events finds a minimal set from
// which a fresh copy of the property reports the same violation with the same reason.
//
// No run produces such a subset, and a property may crash or hang on it. The search therefore runs
// in a child process.
#pragma once

#include <functional>

#include "sim/check/property.h"
#include "sim/run/run_spec.h"

namespace ordain::shrinking {

// Requires that `violation` is one of this run's, which it simulates again. Returns it unchanged
// if it has witnesses, is not a safety violation, or exhausts the search's budget. Throws
// Interrupted if `stop` returns true.
Violation with_witnesses(const RunSpec& spec, uint64_t seed, Violation violation,
                         const std::function<bool()>& stop = nullptr);

}  // namespace ordain::shrinking
