#include "sim/run/timeline.h"

#include "sim/platform/run_ahead.h"

namespace ordain {
namespace {

constexpr size_t kMostCopies = 64;
constexpr size_t kRecentCopies = 8;
constexpr uint32_t kRecentSpacing = 64;

RunOptions recording() {
  RunOptions out;
  out.record_trace = true;
  return out;
}

}  // namespace

Timeline::Timeline(const RunSpec& spec, uint64_t seed, const See& see, bool grows)
    : run_(spec, seed, recording()) {
  copies_.emplace(0, run_);
  see(run_.world(), 0);
  if (grows) {
    head_ = run_;
    return;
  }
  while (step(see)) {
    if (step_ % spacing_ == 0) keep_copy(run_, step_);
  }
  steps_ = step_;
  Run last = run_;
  result_ = last.finish();
}

// The recent copies keep the newest steps cheap to replay, however long the run is.
void Timeline::extend(Time end, const See& see) {
  Run& run = *head_;
  bool needs_verdict = end_.ns == 0 || result_.verdict != Verdict::pass ||
                       end.ns / seconds(1).ns != end_.ns / seconds(1).ns;
  run.set_end(end_ = end);
  run.world().trace().forget_events();
  while (run.step_before_end()) {
    see(run.world(), ++steps_);
    for (const TraceEvent& event : run.world().trace().events())
      needs_verdict |= event.kind == EventKind::operation && event.op.phase != OpPhase::invoke;
    run.world().trace().forget_events();
    if (run.phase() == Run::Phase::ended) break;
    if (steps_ % spacing_ == 0) {
      keep_copy(run, steps_);
    } else if (steps_ % kRecentSpacing == 0 && end - run.world().now() < seconds(1)) {
      keep_copy(run, recent_.emplace_back(steps_));
      if (recent_.size() <= kRecentCopies) continue;
      copies_.erase(recent_.front());
      recent_.pop_front();
    }
  }
  const bool has_ended = run.phase() == Run::Phase::ended;
  if (!has_ended) run.set_end(end_ = run.world().now());
  if (!needs_verdict && !has_ended) {
    result_.digest = run.world().final_digest();
    result_.virtual_time = run.world().now();
    result_.events = run.world().trace().count();
    return;
  }
  Run last = run;
  if (!has_ended) last.step();
  result_ = last.finish();
}

// Twice as far apart when there are too many.
void Timeline::keep_copy(Run& run, uint32_t step) {
  run.world().trace().forget_events();
  copies_.emplace(step, run);
  if (copies_.size() <= kMostCopies) return;
  spacing_ *= 2;
  std::erase_if(copies_, [&](const auto& copy) { return copy.first % spacing_ != 0; });
}

bool Timeline::step(const See& see) {
  run_.world().trace().forget_events();
  const bool more = run_.step();
  see(run_.world(), ++step_);
  return more;
}

void Timeline::move_to(uint32_t step) {
  const platform::RunAheadScope scope;
  const auto nearest = std::prev(copies_.upper_bound(step));
  if (step < step_ || nearest->first > step_) {
    run_ = nearest->second;
    step_ = nearest->first;
  }
  if (head_) run_.set_end(end_);
  run_.world().trace().forget_events();  // of the step where it was
  run_.world().trace().set_recording(false);
  for (; step_ < step; ++step_) run_.step();
}

const Run& Timeline::at(uint32_t step) {
  move_to(step);
  return run_;
}

void Timeline::replay(uint32_t first, uint32_t last, const See& see) {
  if (first == 0) {
    see(copies_.begin()->second.world(), 0);
    if (last == 0) return;
    first = 1;
  }
  move_to(first - 1);
  run_.world().trace().set_recording(true);
  while (step_ < last) step(see);
}

}  // namespace ordain
