// One run under a strategy, for a caller that has rules of its own. guided_run.cc implements it.
#pragma once

#include "sim/explore/campaign/execute.h"
#include "sim/explore/campaign/run_one.h"

namespace ordain {

struct WatchedRun {
  Scenario scenario;  // with the swarm's settings for the seed
  RunResult result;
  RunSummary summary;  // suffices for make_campaign_repro, even if the run passed
};

// Unlike run_one, this does not verify the run. `watch` does not see a trial run (echoes.h).
WatchedRun run_watched(const RunOrder& order, const RunWatch& watch);

}  // namespace ordain
