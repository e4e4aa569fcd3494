// Gives state invariants the same view of a node in runs, replays and the model checker.
#pragma once

#include "sim/check/node_states.h"
#include "sim/disk/barrier.h"

namespace ordain {

// `barrier` is null for a node without a disk.
inline InspectedNode inspect_node(const NodeTable& table, uint32_t slot, bool up,
                                  const Barrier* barrier) {
  if (barrier == nullptr) return {&table, slot, up, true, &Durable::none()};
  const bool synced = barrier->disk.idle() && barrier->unforced.empty();
  return {&table, slot, up, synced, &barrier->disk.contents()};
}

}  // namespace ordain
