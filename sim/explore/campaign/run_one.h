// One run of a campaign, in the worker: with its strategy, and again to see that it stays the same.
#pragma once

#include "sim/explore/campaign/run_summary.h"
#include "sim/explore/campaign/worker_pool.h"
#include "sim/explore/strategy/strategy.h"
#include "sim/scenario/scenario.h"

namespace ordain {

// One passing run in so many is verified too; a failing one always is.
inline constexpr uint64_t kVerifyEach = 100;

struct RunWatch;  // watched_run.h

struct RunOrder {
  const Scenario& scenario;
  const Registry& registry;
  SearchStrategy& strategy;
  uint64_t index = 0;
  uint64_t seed = 0;
  bool verifies_violation = true;  // false: the caller verifies it, after saving it
  bool always_verifies = false;
  const StrategyEntry* entry = nullptr;  // the row of `strategy`; null: the run gets no token
  StrategyTape tape{};
  const RunWatch* watch = nullptr;  // for run_one()
  bool needs_token = false;  // even without choices, because a number selects another scenario
};

// Runs with the strategy. A run that fails, and one in kVerifyEach others, is run again with what
// the strategy answered as overrides and without the strategy, and has to be the same. The other
// runs may have no digest.
RunSummary run_one(const RunOrder& order);

// Returns the run's token without running it. Requires RunOrder::entry.
std::string token_of_run(const RunOrder& order, const std::optional<WorkerLimits>& limits);

// The seed that the strategy gives to the run.
uint64_t seed_of_run(const RunOrder& order);

// How the strategy changes the scenario before the run (RunSummary::settings).
std::vector<std::string> settings_of_run(const RunOrder& order);

// The scenario of a failing run: stands alone, with the seed, the answers as overrides and a
// `repro` object, about the violation with this fingerprint or else the first. One that took its
// process along is replayed within the same limits.
Value make_campaign_repro(const Scenario& scenario, const Registry& registry,
                          const RunSummary& summary, uint64_t fingerprint = 0,
                          const WorkerLimits& limits = {});

}  // namespace ordain
