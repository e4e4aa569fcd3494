// The variants of the default swarm, which a strategy gives to some runs (aimed.h).
//
// A usual run has many mild faults, but some bugs need two or three intense ones and nothing else.
// A variant uses only faults that the protocol tolerates and the scenario has not left out, at the
// run's time scale. It is a list of `--set` options, so a repro stands alone, and no plain seed
// changes.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "sim/scenario/swarm/time_scales.h"

namespace ordain::detail {

// What the expansion of the default swarm has found out, and its tree does not say.
struct SwarmVariants {
  struct Scale {
    std::string rules;  // the swarm's "faults" in a run at this scale, as JSON
    default_swarm::TimeScale scale;
  };
  std::vector<Scale> scales;  // the main one first
  Tolerance kinds;
  bool has_leader = false;
  std::vector<std::string> stops;        // the actions that stop a node
  std::vector<std::string> safety_only;  // the options of that variant, at the main scale
};

}  // namespace ordain::detail

namespace ordain::default_swarm {

// A seed token has the number.
enum class Variant : uint8_t {
  spread_delays = 1,  // delays on a logarithmic scale, and quick restarts
  changing_leaders,   // few operations, frequent isolations, and loss
  withheld_messages,  // the same without loss, while servers miss single types of message
  safety_only,        // the usual swarm with the faults of Protocol::stays_safe_under
};

// Each variant with intense faults has this option.
inline constexpr std::string_view kSwarmOff = "/swarm/chance=0%";

// Returns the variant's options, or nothing if the scenario does not allow it. `drawn` is a sample
// of `scenario`, and `key` samples the variant's own values.
std::vector<std::string> variant_settings(Variant variant, const Scenario& scenario,
                                          const Scenario& drawn, const Registry& registry,
                                          uint64_t key);

}  // namespace ordain::default_swarm
