// A node's program with its clock and its order of threads.
#pragma once

#include <cstdint>

#include "sim/core/context.h"
#include "sim/core/replayed.h"
#include "sim/program/program_driver.h"

namespace ordain::hosting {

class SteppedProgram {
 public:
  // A restart's seed depends on its time, or only on its number, so that runs can share it.
  enum class RestartSeeds : uint8_t { by_time, by_number };
  // Picks the order of threads and returns a seed. Each node and each restart gets another one.
  uint64_t pick_seed(uint64_t seeds, RestartSeeds restarts, bool shuffle_threads, Ctx& ctx);
  // Says that the program starts in a shared boot (shared_boot.h). Call it before start().
  void join_boot(const Ctx& ctx);

  // With `verify`, a second process starts cold and gets the same inputs; its outputs must match.
  ProgramOutput start(ProgramDriver driver, bool verify, const Ctx& ctx);
  // Fills in the input's time and schedule, and adds the node's clock to its wall_offset.
  ProgramOutput step(ProgramInput input, Ctx& ctx);

  // Sets the timer to the output's deadline, or cancels it.
  template <class Timer>
  void arm(Timer timer, const ProgramOutput& output, Ctx& ctx) const {
    if (output.wake_at == ProgramOutput::kNever) return ctx.cancel_timer(timer);
    ctx.set_timer(timer, Duration{output.wake_at - ProgramLauncher::kHeadStart} - uptime(ctx));
  }

  struct ScratchCopy {
    std::unique_ptr<Program> program{};  // null if there is none to copy
    ProgramInput idle{};                 // an input with which nothing happens
  };
  // See scratch_copy.h. A program that has ended is copied as it was before its last step.
  ScratchCopy scratch_copy() const;
  // Identifies the program's state among the copies of a run.
  std::shared_ptr<const void> last_step() const { return program_.last_input(); }

  uint64_t steps() const { return program_.steps(); }
  int64_t now() const { return now_; }  // on the program's monotonic clock
  uint64_t input_hash() const { return input_hash_; }

 private:
  static constexpr uint64_t kThreadOrders = uint64_t{1} << 16;

  void pick_thread_order(Ctx& ctx);
  Duration uptime(const Ctx& ctx) const { return ctx.monotonic() - started_; }

  mutable Replayed<ProgramDriver> program_;  // a scratch copy may renew its cached process
  Replayed<ProgramDriver> cold_twin_;
  LocalTime started_;  // on the node's monotonic clock
  int64_t now_ = ProgramLauncher::kHeadStart;
  uint64_t thread_seed_ = 0;
  uint64_t input_hash_ = 0;
  uint64_t boot_ = 0;  // identifies the shared boot while it lasts
  bool shuffles_threads_ = false, has_ended_ = false;
};

}  // namespace ordain::hosting
