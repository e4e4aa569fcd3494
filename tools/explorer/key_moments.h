// Chooses the few events that explain a violation: the step in which a mutant took effect, and the
// facts, operations and faults that concern the entry, term, transaction, key or node that the
// failure concerns. The causal past (Lamport 1978) is only a hint: in Raft's Figure 8, the wrong
// commit never reaches the leader that overwrites the entry.
#pragma once

#include <vector>

#include "tools/explorer/opened_run.h"

namespace ordain::explorer {

// In order; the last one is the violation itself.
std::vector<Moment> key_moments(OpenedRun& run, const Violation& violation);

}  // namespace ordain::explorer
