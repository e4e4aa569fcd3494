#include "tools/api/drive.h"

#include "sim/base/error.h"
#include "sim/base/interrupted.h"

namespace ordain::api {
namespace {

class Driver {
 public:
  Driver(const RunSpec& spec, uint64_t seed, const DriveOptions& options)
      : options_(options), run_(spec, seed, run_options(options)) {}

  RunResult drive() {
    if (options_.begin) options_.begin(run_.world());
    show_new_events();
    for (uint64_t steps = 1; run_.step(); ++steps) {
      show_new_events();
      if (options_.stop && options_.stop())
        throw Interrupted{};  // at every step, since one may take a second
      const bool is_due = steps % 4096 == 0 || options_.has_slow_steps;
      if (is_due && options_.now_and_then) options_.now_and_then(run_.world());
    }
    show_new_events();
    if (options_.end) options_.end(run_.world());
    return run_.finish();
  }

 private:
  static ordain::RunOptions run_options(const DriveOptions& options) {
    return {options.keep_trace || options.see, options.keep_history, options.stop_at_violation};
  }

  void show_new_events() {
    Trace& trace = run_.world().trace();
    if (!trace.recording()) return;
    const std::vector<TraceEvent>& events = trace.events();
    if (options_.see) {
      for (; seen_ < events.size(); ++seen_) options_.see(events[seen_]);
    }
    if (!options_.keep_trace) {
      trace.forget_events();
      seen_ = 0;
    } else if (events.size() > kMostKeptEvents) {
      throw InputError("--trace", Problem{"", "the run has too many events to keep",
                                          "at most " + std::to_string(kMostKeptEvents) +
                                              "; shorten its duration with --set /duration=...",
                                          ""});
    }
  }

  const DriveOptions& options_;
  Run run_;
  size_t seen_ = 0;
};

}  // namespace

RunResult drive(const RunSpec& spec, uint64_t seed, const DriveOptions& options) {
  return Driver(spec, seed, options).drive();
}

}  // namespace ordain::api
