// The one way from a scenario and a seed to a run. Every command, the explorer and the lessons use
// it, so the same scenario and seed give the same run in all of them.
//
//   const PreparedRun prepared = prepare_run(scenario, registry, seed);
//   const RunResult result = prepared.run();
#pragma once

#include <cstdint>
#include <string>

#include "sim/run/run_result.h"
#include "sim/scenario/scenario.h"

namespace ordain {

struct PreparedRun {
  // Has the seed, and the settings that the swarm drew for it in place of the swarm's ranges.
  Scenario scenario;
  RunSpec spec;

  RunResult run(const RunOptions& options = {}) const {
    return ordain::run(spec, scenario.seed, options);
  }
};

// Applies the swarm's draws for `seed` (swarm_ranges.h) and builds the run. Preparing the result's
// scenario again changes nothing.
PreparedRun prepare_run(const Scenario& scenario, const Registry& registry, uint64_t seed);

inline PreparedRun prepare_run(const Scenario& scenario, const Registry& registry) {
  return prepare_run(scenario, registry, scenario.seed);
}

// Why a run of the scenario would check no property, or "" if it checks one. Such a run is
// undecided. `liveness`: whether liveness properties are checked.
std::string why_nothing_is_checked(const Scenario& scenario, const Registry& registry,
                                   bool liveness);

// Whether any group selects a liveness property, even if the liveness phase is off.
bool selects_liveness_property(const Scenario& scenario, const Registry& registry);

}  // namespace ordain
