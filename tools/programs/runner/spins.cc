#include "tools/programs/runner/spins.h"

#include <algorithm>
#include <cstring>

namespace ordain::runner {
namespace {

constexpr size_t kLongestRound = 2000;  // instructions

using RegisterState = std::array<uint64_t, sizeof(user_regs_struct) / sizeof(uint64_t)>;

RegisterState register_state(const Tracee& tracee) {
  constexpr uint64_t kArithmeticFlags = 0x8D5;
  user_regs_struct registers = tracee.registers();
  registers.orig_rax = 0;
  registers.eflags &= kArithmeticFlags;
  RegisterState state{};
  std::memcpy(state.data(), &registers, sizeof registers);
  return state;
}

// Returns false at an instruction that needs the runner: SYSCALL, RDTSC, RDTSCP or CPUID.
bool step_plain_instruction(Tracee& tracee) {
  const auto opcode = tracee.get<uint16_t>(tracee.registers().rip);
  if (opcode == 0x050F || opcode == 0x310F || opcode == 0x010F || opcode == 0xA20F) return false;
  return tracee.single_step();
}

}  // namespace

bool stop_in_spin(Tracee& tracee) {
  std::vector<RegisterState> round{register_state(tracee)};
  for (;;) {
    if (round.size() > kLongestRound || !step_plain_instruction(tracee)) return false;
    const RegisterState state = register_state(tracee);
    if (state == round.front()) break;
    round.push_back(state);
  }
  const size_t least = std::min_element(round.begin(), round.end()) - round.begin();
  for (size_t done = 1; done <= round.size() + least; ++done) {
    if (!step_plain_instruction(tracee)) return false;
    if (register_state(tracee) != round[done % round.size()]) return false;
  }
  return true;
}

}  // namespace ordain::runner
