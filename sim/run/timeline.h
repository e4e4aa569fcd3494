// A run that went to its end once and can be looked at after any of its steps: from the nearest
// copy kept on the way, and steps from there. A step is one thing handled; 0 is the start.
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <map>

#include "sim/run/run.h"

namespace ordain {

class Timeline {
 public:
  // Sees the world after each step; its trace holds the events of that step alone.
  using See = std::function<void(const World& world, uint32_t step)>;

  // Runs to the end. A timeline that grows, which requires a GrowingStory, only starts its run.
  Timeline(const RunSpec& spec, uint64_t seed, const See& see, bool grows = false);

  // These two require a timeline that grows. Its result is that of a run that ends at `end`. The
  // checks of the whole history are costly, so all but its digest, time and events are renewed only
  // after a response or a violation, and each virtual second. It stops early, once, where a
  // continued scenario ends.
  void extend(Time end, const See& see);
  Run& head() { return *head_; }

  uint32_t steps() const { return steps_; }
  const RunResult& result() const { return result_; }

  // The run after so many steps, until the next call. Requires step <= steps().
  const Run& at(uint32_t step);
  // The steps from `first` to `last` once more. Requires first <= last <= steps().
  void replay(uint32_t first, uint32_t last, const See& see);

 private:
  void keep_copy(Run& run, uint32_t step);
  void move_to(uint32_t step);
  bool step(const See& see);

  uint32_t step_ = 0;  // where `run_` is
  uint32_t steps_ = 0;
  uint32_t spacing_ = 256;          // of the copies
  std::map<uint32_t, Run> copies_;  // by step; the first one has the events of the start
  Run run_;
  RunResult result_;
  std::optional<Run> head_;      // after the last step; only if it grows
  std::deque<uint32_t> recent_;  // the steps of further copies, near the end
  Time end_;
};

}  // namespace ordain
