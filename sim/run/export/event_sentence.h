// The engine's sentence for each trace event: "n3 crashes and loses 2 unsynced records". The
// narrator (narrator.h) adds the protocols' sentences for facts.
#pragma once

#include <string>

#include "sim/core/trace.h"
#include "sim/run/export/names.h"

namespace ordain {

// Returns whether the event is a fault, a recovery or a phase. Faults of single messages are not.
bool is_notable(const TraceEvent& event);
// Ends with the name of the fault that caused the event, if it has one.
std::string event_sentence(const TraceEvent& event, const Names& names);
std::string unnamed_event_sentence(const TraceEvent& event, const Names& names);

}  // namespace ordain
