// One run under a strategy, for a caller that has rules of its own. guided_run.cc implements it.
#pragma once

#include <functional>

#include "sim/explore/campaign/run_one.h"
#include "sim/run/run.h"

namespace ordain {

struct RunWatch {
  std::function<void(const TraceEvent&, const Scenario& drawn)> on_event{};
  bool keep_history = false;
  std::function<bool()> stop{};                    // if it returns true, the run throws Interrupted
  std::function<void(const RunResult&)> on_end{};  // called only by run_one()
};

struct WatchedRun {
  Scenario scenario;  // with the swarm's settings for the seed
  RunResult result;
  RunSummary summary;  // suffices for make_campaign_repro, even if the run passed
};

// Unlike run_one, this never repeats the run.
WatchedRun run_watched(const RunOrder& order, const RunWatch& watch);

}  // namespace ordain
