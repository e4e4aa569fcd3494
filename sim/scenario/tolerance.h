// The faults under which a protocol claims to keep its properties. `"swarm": "default"` injects
// these and no others (default_swarm.h).
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>

#include "sim/base/time.h"
#include "sim/fault/fault_spec.h"

namespace ordain {

// A number of servers that may depend on the size of the cluster. The default is none.
struct FaultyServers {
  uint32_t most = 0;
  uint32_t one_in = 1;

  // under_one_in(3) allows f of 3f + 1 servers.
  static constexpr FaultyServers under_one_in(uint32_t servers) { return {UINT32_MAX, servers}; }
  static constexpr FaultyServers at_most(uint32_t count) { return {count, 1}; }

  // At least one server is always honest.
  constexpr uint32_t among(uint32_t servers) const {
    return servers == 0 || one_in == 0 ? 0 : std::min(most, (servers - 1) / one_in);
  }
};

// The defaults are the usual model: an asynchronous network, and servers that crash and restart.
struct Tolerance {
  bool loss = true;
  bool duplication = true;
  bool reordering = true;   // false: links are FIFO
  bool long_delays = true;  // a message may arrive long after any timeout
  bool partitions = true;
  bool pauses = true;
  bool crashes = true;  // with a restart; a write that is not yet durable is lost

  bool corruption = false;   // damaged messages, which a checksum detects
  bool slow_nodes = false;   // overloaded servers and stalled disks
  bool torn_writes = false;  // a crash leaves half a record behind
  bool bit_rot = false;      // durable records fail their checksum, on servers that can be spared
  bool clock_skew = false;   // clocks differ and jump
  // Clocks and timers run up to 30% fast or slow, and wall clocks stop. A scenario's own
  // "drift_ppm" sets another bound.
  bool clock_drift = false;

  // How many servers may be down or recovering at once: a number, MaxDown::kMinority or
  // MaxDown::kUnlimited. Unset: as many as a quorum can spare.
  std::optional<uint32_t> max_down{};
  // How long progress may take after healing. Unset: a scenario's default.
  std::optional<Duration> liveness_bound{};

  bool client_pauses = true;             // only together with `pauses`
  bool client_crashes = true;            // only together with `crashes`; those without a disk die
  bool workloads = true;                 // other numbers of clients, and idle and busy ones
  bool cluster_sizes = true;             // one or two more servers than the scenario has
  bool diskless_client_crashes = false;  // clients without a disk restart instead of dying
  // The work takes only a few message delays, so further faults are placed at the start. A scenario
  // without clients always gets these.
  bool short_work = false;
  bool settings = true;   // other values of the settings that its table marks with varies()
  bool long_runs = true;  // a few runs are ten times as long
  bool buggify = true;    // its BUGGIFY points fire
  // A crash may lose the messages that the node has just sent, even without `loss`.
  bool partial_broadcasts = true;
  FaultyServers byzantine{};  // they count against `max_down`

  // Returns the tolerance of a protocol that depends on no timing, checks what it reads, and
  // recovers from its disks even if all servers crash.
  static constexpr Tolerance everything() {
    return {.corruption = true,
            .slow_nodes = true,
            .torn_writes = true,
            .bit_rot = true,
            .clock_skew = true,
            .clock_drift = true,
            .max_down = MaxDown::kUnlimited};
  }
};

}  // namespace ordain
