// Who a fault strikes: targets and partition shapes, resolved against the cluster as it is when the
// rule strikes. Every random part is a named choice of (rule, strike).
#pragma once

#include <cstdint>
#include <functional>
#include <vector>

#include "sim/base/ratio.h"
#include "sim/core/choice.h"
#include "sim/core/group.h"
#include "sim/core/trace.h"
#include "sim/fault/fault_spec.h"
#include "sim/fault/struck_fault.h"
#include "sim/net/cuts.h"

namespace ordain {

// What targets may depend on: the world as it is, seen by the group that is to be struck.
struct ClusterView {
  uint32_t nodes = 0;              // of the world
  std::vector<NodeId> servers;     // of the group
  std::vector<NodeId> everybody;   // the servers of all groups
  NodeId leader;                   // of the group: by its LeaderFact, if that node is up
  NodeId reporter;                 // of the fact that set the fault off
  std::vector<uint8_t> up;         // by node
  std::vector<uint8_t> paused;     // by node
  std::vector<uint8_t> writing;    // by node: its disk is at a write
  const Groups* groups = nullptr;  // who stands on one machine; null: nobody
  std::vector<NodeId> clients{};   // of the group, if they are up
  std::vector<NodeId> leaders{};   // in place of `leader`, if the group may have several
  Ratio leader_share{};            // LeaderFact::share

  // With everybody who stands on a machine with one of them.
  std::vector<NodeId> whole_hosts(std::vector<NodeId> some) const {
    return groups == nullptr ? some : groups->whole_hosts(std::move(some));
  }
};

// A strike may choose several sets of nodes: each counts its choices from an ordinal of its own.
inline constexpr uint64_t kFirstSet = 0;
inline constexpr uint64_t kOtherSet = 2'000;

// The nodes, in increasing order; empty when there is none of the kind (no leader, nobody crashed).
std::vector<NodeId> resolve_target(const Target& target, const ClusterView& view, StrikeId id,
                                   const Choices& choices, uint64_t set = kFirstSet);

// Replaces a sampled target that the fault cannot affect: returns one of the target's other
// candidates that `fits`, with its machine, or nothing.
std::vector<NodeId> resample_target(const Target& target, const ClusterView& view, StrikeId id,
                                    const Choices& choices,
                                    const std::function<bool(NodeId)>& fits);

// The partition with everything drawn: a ring, or sides that are lists of nodes. A bridge becomes
// two groups that leave out the node in its middle. Partitions separate servers; clients reach
// everybody unless the action names them.
faults::Partition drawn_partition(const faults::Partition& action, const ClusterView& view,
                                  StrikeId id, const Choices& choices);

// Writes the sides of a drawn partition, or the two ends of a one-way partition, into the note.
void describe_partition(const faults::Partition& drawn, const ClusterView& view, FaultNote& note);

// The directed cuts of a drawn partition, all of one id.
std::vector<Cut> partition_cuts(const faults::Partition& drawn, const ClusterView& view,
                                uint64_t cut_id);

// A choice of (rule, strike): `amount` in [low, high] nanoseconds (or parts per million).
int64_t choose_between(FaultAspect aspect, int64_t low, int64_t high, StrikeId id,
                       const Choices& choices, uint64_t ordinal = 0);

// `count` of `nodes`, chosen without order; the result is sorted.
std::vector<NodeId> choose_some(std::vector<NodeId> nodes, size_t count, FaultAspect aspect,
                                StrikeId id, const Choices& choices, uint64_t set = kFirstSet);

}  // namespace ordain
