#include "sim/explore/campaign/slow_runs.h"

#include <utility>

namespace ordain {

void SlowRuns::begin_batch(std::vector<uint64_t> runs, unsigned jobs, int64_t now_ms) {
  batch_ = std::move(runs);
  begun_ = 0;
  began_ms_.clear();
  for (unsigned job = 0; job < jobs; ++job) begin_next(now_ms);
}

void SlowRuns::begin_next(int64_t now_ms) {
  if (begun_ < batch_.size()) began_ms_[batch_[begun_++]] = now_ms;
}

// Ends that arrive together may be in any order, so a run may end before it is known to have begun.
void SlowRuns::end_run(uint64_t run, int64_t now_ms) {
  if (const auto began = began_ms_.extract(run)) {
    total_ms_ += now_ms - began.mapped();
    begin_next(now_ms);
  } else {
    std::erase(batch_, run);
  }
  ++ended_;
}

std::optional<SlowRuns::Slow> SlowRuns::slowest(int64_t now_ms) const {
  constexpr int64_t kLeastMs = 5000, kFactor = 10;
  if (began_ms_.empty() || ended_ == 0) return std::nullopt;
  const auto& [run, began_ms] = *began_ms_.begin();
  const Slow out{run, now_ms - began_ms, total_ms_ / ended_};
  if (out.ms < kLeastMs || out.ms < out.usual_ms * kFactor) return std::nullopt;
  return out;
}

}  // namespace ordain
