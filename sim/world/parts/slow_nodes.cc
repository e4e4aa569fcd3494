#include "sim/world/parts/slow_nodes.h"

#include <algorithm>

#include "sim/base/quirks/simulator.h"

namespace ordain::detail {

void SlowNodes::set(NodeId node, Duration service_time, Ratio speed) {
  if (!has(node)) nodes_.resize(node.value + 1);
  nodes_[node.value].service_time = service_time;
  nodes_[node.value].speed = speed;
}

bool SlowNodes::awaits_service(Environment& env, uint32_t slot) {
  Pending& message = env.queue[slot];
  if ((message.flags & kServed) != 0) return false;
  message.flags |= kServed;
  if (!has(message.node) || nodes_[message.node.value].service_time.ns == 0) return false;
  Slowness& slow = nodes_[message.node.value];
  slow.busy_until = std::max(slow.busy_until, env.now()) + slow.service_time;
  env.queue.requeue(slot, slow.busy_until);
  return true;
}

void SlowNodes::hasten(Environment& env, NodeId node, uint32_t incarnation) {
  if (env.rules.has(quirk::delays_outlast_faults) || !has(node)) return;
  Slowness& slow = nodes_[node.value];
  if (slow.busy_until <= env.now()) return;
  const auto waits = [&](const Pending& message) {
    return message.node == node && (message.flags & kServed) != 0 && message.time > env.now() &&
           message.incarnation == incarnation;
  };
  slow.busy_until = env.now();
  for (const uint32_t slot : env.queue.find(PendingKind::message, waits)) {
    slow.busy_until = std::min(env.queue[slot].time, slow.busy_until + slow.service_time);
    env.queue.requeue(slot, slow.busy_until);
  }
}

}  // namespace ordain::detail
