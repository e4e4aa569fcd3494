// A placement: one fault at one point of a story's run. These points exist until the story ends:
//
//   a message between two nodes, unless it is lost as it is sent
//       drop, delay, duplicate, late_duplicate
//   1 ns after each instant at which a server starts, receives, times out, writes or sends
//       crash, restart, pause, isolate
//   a server's handler that writes to a disk without latency, during these writes
//   a server's handler that sends a message to itself, before that arrives
//       crash, restart
//   1 ns after each such instant of a client that can die, while another client is running
//       client_death
//
// A crash or restart has one placement for each number of unsynced writes that it can lose. A
// further fault is placed in the run that has the earlier ones, at a later point.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "sim/core/choice.h"
#include "sim/core/group.h"
#include "sim/fault/fault_spec.h"

namespace ordain::variations {

// A restart is a crash of 1 ns. The other faults that last have one common length.
BOOST_DEFINE_ENUM_CLASS(PlacementKind, drop, duplicate, delay, late_duplicate, isolate, pause,
                        restart, crash, client_death)

constexpr bool is_message_fault(PlacementKind kind) { return kind < PlacementKind::isolate; }

struct RunPoint {
  Time time{};
  uint64_t order = 0;  // within that instant
  friend auto operator<=>(const RunPoint&, const RunPoint&) = default;
};

struct Placement {
  RunPoint point{};
  NodeId node{};       // the server or client, or the message's sender
  std::string name{};  // of the message or handler; empty after an instant
  uint64_t nth = 0;    // message on its link, or match of the handler's trigger
  NodeId receiver{};
  PlacementKind kind = PlacementKind::drop;
  uint64_t unsynced = 0, lost = 0;
  std::optional<uint32_t> after_writes{};
  uint64_t disk_crash = 0;  // the number of this crash for its disk, if an override sets `lost`
  // The steps that the run shares with the one without this fault, if the fault can be added then.
  std::optional<uint64_t> shared_steps{};
  friend bool operator==(const Placement&, const Placement&) = default;
};

using Variation = std::vector<Placement>;  // in the order of their points

// A variation in the terms of a scenario.
struct ScenarioChanges {
  ScenarioChanges(const Variation& variation, Duration length, uint32_t first_id);

  std::vector<FaultRule> rules;
  Overrides overrides;
};

// Returns a sentence such as "at 0.204s, n2 is paused for 1s".
std::string placement_text(const Placement& fault, Duration length, const Groups& nodes);

}  // namespace ordain::variations
