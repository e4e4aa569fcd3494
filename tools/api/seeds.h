// run_seeds() with the options that sweeps and the command line need. Not public.
#pragma once

#include <ordain/compare.h>

#include "sim/explore/campaign/execute.h"
#include "sim/explore/campaign/series.h"
#include "sim/explore/campaign/time_limit.h"

namespace ordain::api {

struct SeedPlan {
  // In workers, a failure's result has only its seed, verdict, digest and violations.
  RunPlace place{};
  TimeLimit time{};                                          // requires workers
  std::function<JudgedRun(const PreparedRun&)> execution{};  // by default, without an observer
  std::function<void(uint64_t seed)> on_abandoned{};         // at the time limit
};

SeedsOutcome run_planned_seeds(const Registry& registry, const Scenario& scenario, Seeds seeds,
                               const SeedsOptions& options, const SeedPlan& plan);

// Returns the number of runs, at most UINT64_MAX. Throws InputError for a reversed range.
uint64_t count_runs(Seeds seeds, uint64_t runs_per_seed = 1);

// Executes the run, and adds its figures to `sum`.
JudgedRun execute_measured(const PreparedRun& prepared, Duration outage, const Control& control,
                           Measurements& sum);

}  // namespace ordain::api
