// Makes the runs of a series in forked workers. The tally does not depend on their number.
#pragma once

#include "sim/explore/campaign/series.h"
#include "sim/explore/campaign/time_limit.h"
#include "sim/explore/campaign/worker_pool.h"

namespace ordain {

struct WorkerRuns {
  WorkerLimits limits{};
  // Returns the summary of a run that ended its worker. Without it, a run that crashes or throws
  // is made again in this process, and does there what it would do without workers.
  std::function<RunSummary(uint64_t number, const WorkResult&)> lost{};
  bool ends_at_lost_run = false;  // the runs after one are not awaited
  // Sees each run as soon as it ends, in any order. `lost` is then called while workers run.
  std::function<void(const RunSummary&)> on_arrival{};
  std::function<void(uint64_t uncounted)> progress{};
  // After a stop, returns whether the runs that follow an unfinished one count.
  std::function<bool()> allows_gaps{};
};

RunPlace in_workers(WorkerRuns options);
// Returns a place without limits for a run. That is this process for a single job, unless the
// series has a time limit: only a worker can be stopped inside a handler. A worker is also the
// cheaper alternative to a child that runs ahead.
RunPlace in_jobs(unsigned jobs, const TimeLimit& time = {});

}  // namespace ordain
