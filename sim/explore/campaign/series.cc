#include "sim/explore/campaign/series.h"

namespace ordain {

void repeat(const RunSeries& series, std::span<Tally> tallies) {
  repeat(series, [&](uint64_t number) -> Tally& { return tallies[number % tallies.size()]; });
}

void repeat(const RunSeries& series, const std::function<Tally&(uint64_t number)>& tally_of) {
  uint64_t next = 0;
  bool is_done = false;
  const RunSink sink = [&](uint64_t number, SeriesRun&& run) {
    if (series.on_run) series.on_run(number, run);
    tally_of(number).add(run.summary);
    next = number + 1;
    is_done = series.is_done && series.is_done();
    return !is_done;
  };
  while (next < series.count && !is_done && !(series.stop && series.stop())) {
    if (series.place) {
      series.place(series, next, sink);
    } else {
      sink(next, series.make(next));
    }
    if (series.is_closing && series.is_closing()) break;
  }
}

}  // namespace ordain
