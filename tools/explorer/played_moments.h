// Selects the events that a played run lists, and at which "Next event" stops.
#pragma once

#include "sim/run/export/repeated_facts.h"
#include "tools/explorer/opened_run.h"
#include "tools/explorer/rejections.h"

namespace ordain::explorer {

class PlayedMoments {
 public:
  explicit PlayedMoments(const OpenedRun& run) : run_(run) {}

  // Call it after each step, in their order.
  std::vector<Moment> take_step(const World& world, uint32_t step);

 private:
  std::optional<Moment> take(const TraceEvent& event, uint32_t step);

  const OpenedRun& run_;
  RepeatedFacts repeats_;
  Rejections rejections_;
  EntryLabels labels_;
  uint32_t start_step_ = 0;  // the latest in which a node started
};

}  // namespace ordain::explorer
