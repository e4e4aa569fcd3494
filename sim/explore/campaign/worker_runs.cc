#include "sim/explore/campaign/worker_runs.h"

#include <algorithm>
#include <map>

#include "sim/explore/campaign/lost_run.h"
#include "sim/explore/campaign/wire.h"
#include "sim/platform/run_ahead.h"
#include "sim/platform/supervisor.h"

namespace ordain {
namespace {

constexpr uint64_t kRunsPerWorker = 1024;  // in one batch, whose results are all in memory

// The runs of one set of workers.
class WorkerBatch {
 public:
  WorkerBatch(const WorkerRuns& options, const RunSeries& series, uint64_t first,
              const RunSink& sink)
      : options_(options), series_(series), first_(first), sink_(sink) {}

  void run() {
    for (const WorkResult& result : run_forked(tasks(), options_.limits)) {
      if (result.number < counted_) continue;
      const bool follows_gap = result.number > counted_;
      if (!wants_more_ || (follows_gap && !(options_.allows_gaps && options_.allows_gaps()))) break;
      counted_ = result.number;
      count(received(result.number, result));
    }
  }

 private:
  static bool is_answered(const WorkResult& result) {
    return result.end == WorkResult::End::answered && !result.answer.empty();
  }

  PoolTasks tasks() {
    PoolTasks out;
    out.count = static_cast<uint32_t>(
        std::min(series_.count - first_, kRunsPerWorker * options_.limits.jobs));
    out.work = [this](uint32_t i) { return options_.lost ? answer(i) : answer_or_nothing(i); };
    out.stop = series_.stop;
    out.is_closing = series_.is_closing;
    out.awaits_calls = series_.awaits_calls;
    if (series_.on_abandoned) {
      out.on_abandoned = [this](uint32_t i) { series_.on_abandoned(first_ + i); };
    }
    if (options_.progress) {
      out.progress = [this](uint32_t done) { options_.progress(done - counted_); };
    }
    if (options_.on_arrival) out.on_result = [this](const WorkResult& each) { arrive(each); };
    out.is_last = [this](const WorkResult& result) { return is_last(result); };
    return out;
  }

  std::string answer(uint32_t i) const {
    const SeriesRun made = series_.make(first_ + i);
    WireWriter out;
    out.text(encode_summary(made.summary));
    out.text(made.attachment);
    return out.take();
  }

  std::string answer_or_nothing(uint32_t i) const {
    try {
      return answer(i);
    } catch (...) {
      return "";
    }
  }

  // A crash counts even if it needs the earlier runs of its worker.
  SeriesRun repeat_here(uint32_t i, const WorkResult& result) const {
    if (result.is_of_call) platform::expect_handler_crashes();
    SeriesRun out = series_.make(first_ + i);
    if (result.end == WorkResult::End::crashed && out.summary.violations.empty()) {
      out.summary.verdict = Verdict::violation;
      out.summary.violations = {violation_of(result)};
    }
    return out;
  }

  SeriesRun received(uint32_t i, const WorkResult& result) const {
    if (!is_answered(result)) {
      return options_.lost ? SeriesRun{options_.lost(first_ + i, result)} : repeat_here(i, result);
    }
    WireReader in(result.answer);
    return {decode_summary(in.text()), in.text()};
  }

  void count(SeriesRun&& made) { wants_more_ = sink_(first_ + counted_++, std::move(made)); }

  void arrive(const WorkResult& result) {
    if (!wants_more_) return;
    const RunSummary summary = (waiting_[result.number] = received(result.number, result)).summary;
    while (wants_more_ && waiting_.contains(counted_)) {
      count(std::move(waiting_.extract(counted_).mapped()));
    }
    options_.on_arrival(summary);
  }

  // Examining a lost run may take as long as the run, so it waits until the workers have ended.
  bool is_last(const WorkResult& result) {
    if (!options_.on_arrival) {
      has_lost_run_ |= !is_answered(result);
      if (!has_lost_run_) count(received(counted_, result));
    }
    return !wants_more_ || (has_lost_run_ && options_.ends_at_lost_run);
  }

  const WorkerRuns& options_;
  const RunSeries& series_;
  uint64_t first_;
  const RunSink& sink_;
  uint32_t counted_ = 0;
  bool wants_more_ = true;
  bool has_lost_run_ = false;
  std::map<uint32_t, SeriesRun> waiting_;  // for an earlier run
};

}  // namespace

RunPlace in_workers(WorkerRuns options) {
  return [how = std::move(options)](const RunSeries& series, uint64_t first, const RunSink& sink) {
    WorkerBatch(how, series, first, sink).run();
  };
}

RunPlace in_jobs(unsigned jobs, const TimeLimit& time) {
  if (jobs <= 1 && !time.is_set() && !platform::expects_handler_crashes() &&
      !platform::is_supervised())
    return {};
  return in_workers({.limits = {jobs, seconds(86'400), UINT64_MAX},
                     .ends_at_lost_run = true,
                     .allows_gaps = [time] { return time.has_ended(TimeLimit::Work::new_runs); }});
}

}  // namespace ordain
