// The nodes that a fault has slowed down, and the messages that wait for them.
#pragma once

#include "sim/base/ratio.h"
#include "sim/world/parts/environment.h"

namespace ordain::detail {

class SlowNodes {
 public:
  bool was_any_slow() const { return !nodes_.empty(); }
  // Returns the part of their speed that the node's processors have.
  Ratio speed(NodeId node) const { return has(node) ? nodes_[node.value].speed : Ratio{1, 1}; }
  void set(NodeId node, Duration service_time, Ratio speed);

  // Returns whether the message was queued again, to wait for its receiver.
  bool awaits_service(Environment& env, uint32_t slot);
  // Serves the waiting messages at the node's current service time, if that is sooner.
  void hasten(Environment& env, NodeId node, uint32_t incarnation);
  void note_stop(NodeId node, Time now) {
    if (has(node)) nodes_[node.value].busy_until = now;
  }

 private:
  struct Slowness {
    Duration service_time;  // of each message
    Time busy_until;
    Ratio speed{1, 1};
  };
  bool has(NodeId node) const { return node.value < nodes_.size(); }

  std::vector<Slowness> nodes_;
};

}  // namespace ordain::detail
