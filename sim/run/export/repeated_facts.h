// Finds the facts that tell a reader nothing new, by their values.
#pragma once

#include <deque>
#include <map>

#include "sim/core/trace.h"

namespace ordain {

enum class FactRepeat : uint8_t {
  none,
  // It equals the node's previous event, as when a blocked protocol retransmits.
  retry,
  // It is declared progress that the node has recently reported, with no crash since, and each
  // field that its sentence omits is equal or zero. A coordinator that is also a participant
  // reports its decision in this way.
  result,
};

class RepeatedFacts {
 public:
  // Call it for the events that are shown, in their order.
  FactRepeat take(const TraceEvent& event);

 private:
  struct Reports {
    Fact previous;  // without a type after any other event
    std::deque<Fact> results;
  };
  std::map<NodeId, Reports> nodes_;
};

}  // namespace ordain
