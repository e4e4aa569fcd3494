// Measures how long a scenario's nodes wait, in three short runs with a fixed seed: one without
// faults, one in which the network fails, and one in which the servers restart.
#pragma once

#include <array>
#include <cstdint>
#include <span>

#include "sim/scenario/scenario.h"

namespace ordain::default_swarm {

// A kind of timer, or a timeout that a node counts in the ticks of a shorter timer.
struct Wait {
  enum class Kind : uint8_t {
    timeout,   // it often ends early, or expires only after a fault
    interval,  // it usually expires, or is set only after a fault
    back_off,  // an interval whose length varies, or which only some operations need
    work,      // a computation
  };
  Kind kind = Kind::interval;
  bool of_server = true;
  Duration length{};
  Duration used{};  // how much of a timeout usually passes without faults
};

// A plain value, which the measuring process returns as bytes.
struct Timing {
  std::array<Wait, 256> slots{};
  uint32_t count = 0;
  Duration startup{};  // from the first request to the first success; kForever if there is none
  Duration latency{};  // of a typical operation
  Duration step{};     // the mean time between the steps of an idle cluster; 0 if it has none

  std::span<const Wait> waits() const { return {slots.data(), count}; }
};

// Ignores the scenario's mutants, faults and ranges. If the protocol crashes or hangs, the result
// has only the earlier runs; the campaign then reports the failure.
Timing measure_timing(const Scenario& scenario, const Registry& registry);

// Returns whether the clients issue over twice as many operations in `longer` as in `usual`, and
// at least some hundreds. It runs the beginning of both without faults.
bool operations_grow(const Scenario& usual, const Scenario& longer, const Registry& registry);

// The steps in which a server sends a message.
struct SendingSteps {
  uint32_t all = 0, to_servers = 0;
};

// Counts them in a run without sampled faults, until its story ends or each count is `most`.
SendingSteps count_sending_steps(const Scenario& scenario, const Registry& registry, uint32_t most);

}  // namespace ordain::default_swarm
