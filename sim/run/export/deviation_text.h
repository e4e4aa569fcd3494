// Describes what a Byzantine server does, from the values of its events (sim/core/deviation.h).
#pragma once

#include "sim/core/deviation.h"
#include "sim/core/trace.h"
#include "sim/run/export/names.h"

namespace ordain {

// Returns null for an event of another kind.
const Deviation* deviation_of(const TraceEvent& event);
bool is_deviation(const TraceEvent& event, DeviationKind kind);

// Returns "n1 lies to n2 in Vote: term=3 (truth: 2)". `receivers` replaces the event's peer, unless
// it is empty.
std::string deviation_sentence(const TraceEvent& event, const Names& names,
                               const std::vector<NodeId>& receivers = {});

}  // namespace ordain
