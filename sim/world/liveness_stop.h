// Marks the crash events that are not faults: the liveness phase stops the nodes outside its
// quorum. Like every FaultNote, the mark is not digested.
#pragma once

#include <memory>

#include "sim/core/trace.h"

namespace ordain {

inline constexpr uint64_t kLivenessStopId = ~uint64_t{0};  // no fault rule has this id

inline std::shared_ptr<const FaultNote> liveness_stop_note() {
  auto note = std::make_shared<FaultNote>();
  note->strike = kLivenessStopId;
  return note;
}

inline bool is_liveness_stop(const TraceEvent& event) {
  return event.kind == EventKind::crash && event.note && event.note->strike == kLivenessStopId;
}

}  // namespace ordain
