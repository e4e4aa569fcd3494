// The operations and log lines of real servers that lead up to a failure. A history is checked at
// the end of its run, so the failure's place is known only then.
#pragma once

#include <cstdint>
#include <deque>
#include <vector>

#include "sim/core/trace.h"

namespace ordain {

class RecentActivity {
 public:
  void take(const TraceEvent& event);
  // Returns the last few log lines and completed operations up to this event, in their order. If
  // the event completes an operation on a key, the operations are on that key.
  std::vector<TraceEvent> before(uint64_t event) const;

 private:
  std::deque<TraceEvent> events_;  // the last few ten thousand
};

// Returns whether the event is a line that Ordain has added to a node's log.
bool is_remark(const TraceEvent& event);

}  // namespace ordain
