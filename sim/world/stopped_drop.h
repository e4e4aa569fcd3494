// After healing, the only cut is the one around the nodes that the liveness phase has stopped. A
// note keeps its drops from reading as a partition, without changing the digest.
#pragma once

#include "sim/world/liveness_stop.h"

namespace ordain {

// Annotates the trace's last event. The note's `from` is empty if the receiver was stopped.
[[gnu::cold]] inline void note_stopped_drop(Trace& trace, NodeId sender, bool sender_is_up) {
  if (!trace.recording()) return;
  auto note = std::make_shared<FaultNote>(*liveness_stop_note());
  if (!sender_is_up) note->from = {sender};
  trace.annotate(trace.count() - 1, std::move(note));
}

}  // namespace ordain
