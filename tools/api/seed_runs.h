// The steps of run_seeds(), and the same work spread over processes. Not public.
#pragma once

#include <ordain/run.h>

#include <optional>

#include "sim/explore/campaign/tally.h"

namespace ordain::api {

struct SeedRun {
  RunSummary summary;
  std::optional<FailedSeed> failure{};
};

class SeedRuns {
 public:
  // Throws InputError. `options` must outlive it.
  SeedRuns(const Scenario& scenario, Seeds seeds, const SeedsOptions& options);

  SeedRun run(PreparedRun& prepared,
              const std::function<RunResult(const PreparedRun&)>& simulate = {}) const;
  // Requires the runs in the order of their seeds. Returns whether the next one is wanted.
  bool add(SeedRun run);
  SeedsOutcome finish();

 private:
  const SeedsOptions& options_;
  uint64_t total_;  // 0: the range has no end
  Tally tally_;
  SeedsOutcome out_;
};

struct SeedBudget {
  unsigned jobs = 1;
  Duration time{};  // of the wall clock, checked after each run; 0: no limit
};

// Does what run_seeds() does. With several jobs, a failure's result has only its seed, verdict,
// digest and violations.
SeedsOutcome run_seeds_within(const Registry& registry, const Scenario& scenario, Seeds seeds,
                              const SeedsOptions& options, const SeedBudget& budget);

}  // namespace ordain::api
