#include "sim/program/stepped_program.h"

#include <algorithm>
#include <utility>

#include "sim/base/hash.h"
#include "sim/base/rng.h"
#include "sim/core/scratch_copy.h"
#include "sim/program/host_resources.h"

namespace ordain::hosting {
namespace {

// Returns a value that changes when the run's choices begin to come from another seed.
uint64_t generator_id(const Ctx& ctx) { return ctx.source().choices->bits(Stream::node, 0, 0, 0); }

// An exit takes several steps, which follow each other closely and have no input of their own.
Replayed<ProgramDriver> before_ending(Replayed<ProgramDriver> program) {
  constexpr Duration kLongestPause = milliseconds(2);
  while (program.steps() > 0) {
    const std::shared_ptr<const ProgramInput> undone = program.last_input();
    program = program.before_last_step();
    const std::shared_ptr<const ProgramInput> earlier = program.last_input();
    const bool has_input =
        undone->kill || !undone->text.empty() || undone->syncs_done != earlier->syncs_done;
    if (has_input || undone->now - earlier->now > kLongestPause.ns) break;
  }
  return program;
}

}  // namespace

uint64_t SteppedProgram::pick_seed(uint64_t seeds, RestartSeeds restarts, bool shuffle_threads,
                                   Ctx& ctx) {
  constexpr uint64_t kSeedsPerRestartSeed = 4;  // a node has many restarts, and each needs models
  uint64_t start = ctx.source().picks[static_cast<size_t>(HostPick::start_seed)];
  uint64_t drawn = ctx.pick(HostPick::start_seed, seeds);
  if (restarts == RestartSeeds::by_time) {
    start = static_cast<uint64_t>(ctx.monotonic().ns);
  } else if (start > 0) {
    drawn /= kSeedsPerRestartSeed;
  }
  shuffles_threads_ = shuffle_threads;
  pick_thread_order(ctx);
  return mix64(mix64((drawn << 32) + ctx.self().value + 1) + start);
}

void SteppedProgram::pick_thread_order(Ctx& ctx) {
  if (shuffles_threads_) thread_seed_ = ctx.pick(HostPick::thread_order, kThreadOrders);
}

void SteppedProgram::join_boot(const Ctx& ctx) { boot_ = generator_id(ctx); }

ProgramOutput SteppedProgram::start(ProgramDriver driver, bool verify, const Ctx& ctx) {
  started_ = ctx.monotonic();
  driver.boot = boot_;
  ProgramOutput output = program_.start(driver);
  if (verify) {
    driver.how.cold = true;
    cold_twin_.start(std::move(driver));
    program_.expect_same_output(cold_twin_);
  }
  return output;
}

ProgramOutput SteppedProgram::step(ProgramInput input, Ctx& ctx) {
  const bool ends_boot = boot_ != 0 && boot_ != generator_id(ctx);
  if (ends_boot) {
    boot_ = 0;
    pick_thread_order(ctx);
  }
  // No real program handles two messages in one microsecond, and ids made from clocks rely on that.
  constexpr Duration kMessageTime = microseconds(10);
  const bool has_message = !input.text.empty() || !input.packets.empty();
  now_ = std::max(now_ + (has_message ? kMessageTime.ns : 0),
                  ProgramLauncher::kHeadStart + uptime(ctx).ns);
  input.now = now_;
  input.wall_offset += ctx.now().ns - uptime(ctx).ns;
  input.schedule = thread_seed_ == 0 ? 0 : mix64((thread_seed_ << 32) + program_.steps());
  input_hash_ = mix64(input_hash_ + static_cast<uint64_t>(now_)) ^
                hash_bytes(input.text.data(), input.text.size());
  if (cold_twin_.started()) cold_twin_.step({input});
  ProgramOutput output = program_.step({std::move(input), ends_boot});
  has_ended_ = output.end != ProgramEnd::running;
  if (cold_twin_.started()) program_.expect_same_output(cold_twin_);
  return output;
}

SteppedProgram::ScratchCopy SteppedProgram::scratch_copy() const {
  if (!program_.started()) return {};
  Replayed<ProgramDriver> earlier;
  if (has_ended_) earlier = before_ending(program_);
  Replayed<ProgramDriver>& source = has_ended_ ? earlier : program_;
  const std::shared_ptr<const ProgramInput> last = source.last_input();
  return {source.copy_instance(scratch_copy_of),
          {.now = std::max(last->now, ProgramLauncher::kHeadStart),
           .wall_offset = last->wall_offset,
           .syncs_done = last->syncs_done}};
}

}  // namespace ordain::hosting
