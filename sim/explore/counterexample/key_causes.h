// The few events that pages and the explorer list as the way to a violation: the sentences of the
// steps that the selector (selector.h) rates highest.
#pragma once

#include <vector>

#include "sim/explore/counterexample/traced_step.h"
#include "sim/run/export/narrator.h"

namespace ordain {

// Returns about 8 events in their order, each of another step. A step comes with its prerequisite.
// Requires rated steps, of which the last is the violating one.
std::vector<KeyCause> key_causes(const std::vector<TracedStep>& steps, const Violation& violation,
                                 const Names& names, const FactPhrases& phrases);

}  // namespace ordain
