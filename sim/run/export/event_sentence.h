// The engine's sentence for each trace event: "n3 crashes and loses 2 unsynced records". The
// narrator (narrator.h) adds the protocols' sentences for facts.
#pragma once

#include <string>
#include <vector>

#include "sim/core/trace.h"
#include "sim/run/export/names.h"

namespace ordain {

// Returns whether the event is a fault, a recovery or a phase. Faults of single messages are not.
bool is_notable(const TraceEvent& event);
// Ends with the name of the fault that caused the event, if it has one.
std::string event_sentence(const TraceEvent& event, const Names& names);
std::string unnamed_event_sentence(const TraceEvent& event, const Names& names);

// Returns " (triggered by the fact full)" for the beginning of a fault with a trigger, or "".
std::string trigger_phrase(const TraceEvent& event);
// Describes the start of the liveness phase, which shuts down the servers outside `core`.
std::string liveness_sentence(const std::vector<NodeId>& core, bool ends_faults,
                              const Names& names);

}  // namespace ordain
