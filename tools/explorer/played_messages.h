// The messages in flight of a played run, each with the entries that affect this very message.
#pragma once

#include <map>

#include "sim/core/vector_clock.h"
#include "sim/scenario/story/growing_story.h"
#include "tools/explorer/opened_run.h"

namespace ordain::explorer {

class PlayedMessages {
 public:
  // Call it for all events, in their order.
  void take(const TraceEvent& event);
  // Returns the list InFlight of play_protocol.ts, for the world at any moment of the run.
  Value list(World& world, const OpenedRun& run, const GrowingStory& story) const;

 private:
  // The events that sent each link's messages, by their numbers.
  std::map<std::pair<NodeId, NodeId>, std::vector<uint32_t>> sends_;
  std::map<MessageId, Time> holds_;  // the first of each message
};

}  // namespace ordain::explorer
