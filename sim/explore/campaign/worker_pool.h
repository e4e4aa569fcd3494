// Forked workers: work that may crash, hang or take all memory without taking the campaign along.
//
// Each worker is a copy of this process as it was when the call began; it takes the next number
// that nobody has taken, does its work and sends the answer through a pipe. A worker that dies
// costs the number it was at, with what is known of its end, and another one takes its place; if it
// was killed from outside, the new worker repeats that number. After a crash in a protocol's run,
// it does so too, and skips the handler that crashes (run_ahead.h). Which worker did what cannot be
// told from the results, so they do not depend on how many there are.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "sim/base/time.h"

namespace ordain {

struct WorkerLimits {
  unsigned jobs = 1;
  Duration time = seconds(60);          // of processor time for one number; ten times asleep
  uint64_t memory = uint64_t{2} << 30;  // bytes, of one worker
};

// How the work on one number ended.
struct WorkResult {
  enum class End : uint8_t { answered, crashed, hung, exhausted };
  End end = End::answered;
  std::string answer;  // or how the worker died, in words
  uint32_t number = 0;
  bool was_advancing = false;  // if `hung`: its run was slow, but its handlers kept returning
  std::string progress{};      // of such a run, in words
  std::string signature{};     // if `crashed`: tells its causes apart
  bool is_of_call = false;     // if `hung`: a handler has exceeded its own limit
};

struct PoolTasks {
  uint32_t count = 0;
  std::function<std::string(uint32_t number)> work;  // in a worker; throws only RunAborted
  std::function<bool()> stop;                        // asked now and then: true ends it early
  std::function<void(uint32_t done)> progress;       // likewise
  // Asked of the results in their order: true means that those after this one are not needed.
  std::function<bool(const WorkResult&)> is_last{};
  // Receives each result as soon as it arrives, in any order.
  std::function<void(const WorkResult&)> on_result{};
  // Once this is true, no number but 0 is begun. Workers ask it too, so it may only read a clock.
  std::function<bool()> is_closing{};
  // Receives each number that was in progress when `stop` ended the work.
  std::function<void(uint32_t number)> on_abandoned{};
  // While this is true, `stop` waits until each long handler call has returned or counts as hung.
  std::function<bool()> awaits_calls{};
};

// The results in the order of their numbers: all of them, or those that there were when it was
// stopped. Throws the first RunAborted of any worker.
std::vector<WorkResult> run_forked(const PoolTasks& tasks, const WorkerLimits& limits);

}  // namespace ordain
