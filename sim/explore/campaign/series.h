// The one loop over judged runs. Commands differ in their source of runs, observer and place.
#pragma once

#include <functional>
#include <span>
#include <string>

#include "sim/explore/campaign/tally.h"

namespace ordain {

struct SeriesRun {
  RunSummary summary;
  std::string attachment{};  // further bytes for the observer, which may be in another process
};

struct RunSeries;

// Counts a run. Returns whether later runs are wanted.
using RunSink = std::function<bool(uint64_t number, SeriesRun&& run)>;
// Makes some runs from the number `first` on, and passes them to the sink in their order.
using RunPlace = std::function<void(const RunSeries&, uint64_t first, const RunSink&)>;

struct RunSeries {
  uint64_t count = UINT64_MAX;                         // the numbers start at 0
  std::function<SeriesRun(uint64_t number)> make{};    // calls execute(), in the series' place
  std::function<void(uint64_t, SeriesRun&)> on_run{};  // in this process, before a run is counted
  std::function<bool()> is_done{};                     // asked after a run is counted
  std::function<bool()> stop{};                        // also polled while workers run
  RunPlace place{};                                    // by default, this process
  // These are as in PoolTasks.
  std::function<bool()> is_closing{};
  std::function<void(uint64_t number)> on_abandoned{};
  std::function<bool()> awaits_calls{};
};

// Adds each run to its tally. If a run throws, the earlier ones stay counted.
void repeat(const RunSeries& series, const std::function<Tally&(uint64_t number)>& tally_of);
// These tallies take turns.
void repeat(const RunSeries& series, std::span<Tally> tallies);
inline void repeat(const RunSeries& series, Tally& tally) { repeat(series, {&tally, 1}); }

}  // namespace ordain
