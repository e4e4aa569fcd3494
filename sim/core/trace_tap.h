// Gives a run's own checks all events, whatever a front end records, filters or forgets.
#pragma once

#include "sim/core/trace.h"

namespace ordain {

class TraceTap {
 public:
  static void open(Trace& trace) { trace.is_tapped_ = trace.is_read_ = true; }
  // Returns the events since the reader last cleared this list.
  static std::vector<TraceEvent>& events(Trace& trace) { return trace.tapped_; }
};

}  // namespace ordain
