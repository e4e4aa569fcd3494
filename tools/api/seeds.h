// run_seeds() with the options that sweeps and the command line need. Not public.
#pragma once

#include <ordain/sweep.h>

#include "sim/explore/campaign/execute.h"
#include "sim/explore/campaign/series.h"
#include "sim/explore/campaign/time_limit.h"

namespace ordain::api {

struct SeedPlan {
  // In workers, a failure's result has only its seed, verdict, digest and violations.
  RunPlace place{};
  TimeLimit time{};  // requires workers
  // Makes a run, by default without an observer. `on_run` receives its observations.
  std::function<JudgedRun(const PreparedRun&, std::string& observations)> execution{};
  std::function<void(uint64_t seed)> on_abandoned{};  // at the time limit
  std::function<void(size_t scenario, uint64_t seed, const std::string& observations)> on_run{};
};

SeedsOutcome run_planned_seeds(const Registry& registry, const Scenario& scenario, Seeds seeds,
                               const SeedsOptions& options, const SeedPlan& plan);
// Runs the seeds of one scenario after those of another, in a single series.
std::vector<SeedsOutcome> run_planned_seeds(const Registry& registry,
                                            const std::vector<const Scenario*>& scenarios,
                                            Seeds seeds, const SeedsOptions& options,
                                            const SeedPlan& plan);

// These give the results of sweep() and compare(), with the runs made in `place`.
SweepOutcome sweep_in(const RunPlace& place, const Registry& registry, const Scenario& scenario,
                      const SweepOptions& options);
CompareOutcome compare_in(const RunPlace& place, const Registry& registry, const Scenario& scenario,
                          const CompareOptions& options,
                          std::vector<Conclusion>* of_variants = nullptr);
// Returns the run that compare() makes of a variant for this seed.
PreparedRun prepare_compared(const Registry& registry, const Scenario& scenario,
                             const Variant& variant, uint64_t seed);

// Returns the number of runs, at most UINT64_MAX. Throws InputError for a reversed range.
uint64_t count_runs(Seeds seeds, uint64_t runs_per_seed = 1);

// Executes the run, and adds its figures to `sum`.
JudgedRun execute_measured(const PreparedRun& prepared, Duration outage, const Control& control,
                           Measurements& sum);
// These carry the figures of runs, and `left_out`, from a worker to their sum.
std::string encode_measurements(const Measurements& part);
void add_encoded_measurements(const std::string& bytes, Measurements& sum);

}  // namespace ordain::api
