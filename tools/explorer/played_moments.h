// Selects the events that a played run lists, and at which "Next event" stops.
#pragma once

#include "sim/run/export/repeated_facts.h"
#include "tools/explorer/opened_run.h"

namespace ordain::explorer {

class PlayedMoments {
 public:
  explicit PlayedMoments(const OpenedRun& run) : run_(run) {}

  // Call it for all events, in their order.
  std::optional<Moment> take(const TraceEvent& event, uint32_t step);

 private:
  const OpenedRun& run_;
  RepeatedFacts repeats_;
  uint32_t start_step_ = 0;  // the latest in which a node started
};

}  // namespace ordain::explorer
