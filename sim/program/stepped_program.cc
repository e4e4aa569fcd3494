#include "sim/program/stepped_program.h"

#include <algorithm>
#include <utility>

#include "sim/base/hash.h"
#include "sim/base/rng.h"

namespace ordain::hosting {

uint64_t SteppedProgram::mix_seed(uint64_t drawn, const Ctx& ctx) {
  return mix64(mix64((drawn << 32) + ctx.self().value + 1) +
               static_cast<uint64_t>(ctx.monotonic().ns));
}

ProgramOutput SteppedProgram::start(ProgramDriver driver, bool verify, const Ctx& ctx) {
  started_ = ctx.monotonic();
  ProgramOutput output = program_.start(driver);
  if (verify) {
    driver.how.cold = true;
    cold_twin_.start(std::move(driver));
    program_.expect_same_output(cold_twin_);
  }
  return output;
}

ProgramOutput SteppedProgram::step(ProgramInput input, const Ctx& ctx) {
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
  if (cold_twin_.started()) cold_twin_.step(input);
  ProgramOutput output = program_.step(std::move(input));
  if (cold_twin_.started()) program_.expect_same_output(cold_twin_);
  return output;
}

}  // namespace ordain::hosting
