// The part of SteppedCluster that handles a node's messages to itself. Such a message belongs to
// the step that sends it, unless a pick lets it wait in the node's link to itself.
#include <algorithm>

#include "sim/explore/steps/cluster.h"

namespace ordain::stepwise {

// These messages keep their order, so one that waits holds up the later ones.
bool SteppedCluster::own_message_waits(NodeId id) {
  uint64_t waits = 0;
  answer(own_message_site(id), 2, waits);
  return waits != 0 || waiting_message(id) != nullptr;
}

bool SteppedCluster::has_waiting_message() const {
  for (NodeId id(0); id.value < size(); ++id.value) {
    if (waiting_message(id) != nullptr) return true;
  }
  return false;
}

// A node that never stops sending to itself is cut short. The timed run then differs.
void SteppedCluster::handle_own_messages() {
  constexpr size_t kMostInOneStep = 10'000;
  for (size_t i = 0; i < std::min(own_messages_.size(), kMostInOneStep); ++i) {
    const OwnMessage own = std::move(own_messages_[i]);
    ++events_;
    if (nodes_[own.node.value].up) receive(own.node, own.node, own.channel, own.payload);
  }
  own_messages_.clear();
}

void SteppedCluster::forget_own_messages(NodeId id) {
  std::vector<Message>& waiting = links_[id.value * size() + id.value].in_flight;
  for (const Message& message : waiting) {
    if (timetable_ != nullptr) keep_in_flight(id, id, message);
  }
  waiting.clear();
}

}  // namespace ordain::stepwise
