// Measures how long a test's nodes need to become ready. The test then writes that time into its
// scenario, so that repros and the shrinker deal with absolute times only.
#pragma once

#include <ordain/run.h>

#include <optional>

#include "tools/programs/results_folder.h"

namespace ordain::programs {

// The nodes are ready once they have reported this fact so many times.
struct Readiness {
  std::string_view fact;
  uint32_t times = 1;
};

// Runs the scenario without faults until its nodes are ready, and returns that time;
// nullopt if they never are. The seed is fixed, so all seeds of a test share one scenario. The
// nodes' logs stay in `results` only if the start-up is interrupted. Throws as api::run() does.
std::optional<Duration> measure_startup(const Registry& registry, const Scenario& scenario,
                                        Readiness readiness, const api::Control& control,
                                        ResultsFolder& results);

}  // namespace ordain::programs
