// RDTSC and CPUID, which fault in a program and are emulated.
#include <asm/prctl.h>
#include <cpuid.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "tools/programs/runner/machine.h"

namespace ordain::runner::processor {
namespace {

constexpr Opcode kCpuid = 0xA20F, kRdtsc = 0x310F, kGroup7 = 0x010F, kSyscall = 0x050F;

struct CpuidResult {
  uint32_t eax = 0, ebx = 0, ecx = 0, edx = 0;
};

// Hides random numbers, transactions (which abort at random) and the identity of the core.
CpuidResult query_cpuid(uint32_t leaf, uint32_t subleaf) {
  CpuidResult result;
  __cpuid_count(leaf, subleaf, result.eax, result.ebx, result.ecx, result.edx);
  if (leaf == 1) {
    result.ebx &= 0x00FF'FFFF;
    result.ecx &= ~bit_RDRND;
  } else if (leaf == 7 && subleaf == 0) {
    result.ebx &= ~(bit_RDSEED | bit_RTM | bit_HLE);
    result.ecx &= ~bit_RDPID;
  } else if (leaf == 0xB || leaf == 0x1F || leaf == 0x8000'0026) {
    result.edx = 0;
  } else if (leaf == 0x1A || leaf == 0x8000'001E) {
    result = {};
  }
  return result;
}

// CPUID is slow in a virtual machine, and glibc executes it hundreds of times at start.
CpuidResult cached_cpuid(uint32_t leaf, uint32_t subleaf) {
  constexpr size_t kMostEntries = 4096;
  thread_local std::map<std::pair<uint32_t, uint32_t>, CpuidResult> cache;
  if (cache.size() > kMostEntries) cache.clear();
  const auto [entry, is_new] = cache.try_emplace({leaf, subleaf});
  if (is_new) entry->second = query_cpuid(leaf, subleaf);
  return entry->second;
}

}  // namespace

long set_inherited_traps() { return syscall(SYS_prctl, PR_SET_TSC, PR_TSC_SIGSEGV, 0, 0, 0); }

// Enabling CPUID changes nothing, but fails where it cannot be disabled.
bool has_optional_trap() { return syscall(SYS_arch_prctl, ARCH_SET_CPUID, 1) == 0; }

void prepare_thread(Tracee& tracee) {
  if (traps_instructions()) tracee.call(SYS_arch_prctl, {ARCH_SET_CPUID, 0});
}

uint64_t visible_features(uint64_t /*type*/, uint64_t value) { return value; }

bool step_plain_instruction(Tracee& tracee, StepState& /*state*/) {
  const auto opcode = tracee.get<Opcode>(tracee.registers().raw.rip);
  if (constexpr int kInt3 = 0xCC; (opcode & 0xFF) == kInt3) return false;
  if (opcode == kSyscall || opcode == kRdtsc || opcode == kGroup7 || opcode == kCpuid) return false;
  return tracee.single_step();
}

bool emulate_instruction(MachineClock& clock, Tracee& tracee, const siginfo_t& signal) {
  if (signal.si_signo != SIGSEGV || signal.si_code != SI_KERNEL) return false;
  const uint64_t at = tracee.registers().raw.rip;
  auto opcode = tracee.get<uint16_t>(at);
  if (opcode == kReplacedCpuid) opcode = kCpuid;
  const bool is_rdtscp = opcode == kGroup7 && tracee.get<uint8_t>(at + 2) == 0xF9;
  if (opcode != kCpuid && opcode != kRdtsc && !is_rdtscp) return false;
  user_regs_struct& registers = tracee.edit_registers().raw;
  if (opcode == kCpuid) {
    const CpuidResult result = cached_cpuid(registers.rax, registers.rcx);
    registers.rax = result.eax, registers.rbx = result.ebx;
    registers.rcx = result.ecx, registers.rdx = result.edx;
  } else {
    const int64_t cycles = clock.read_cycles();
    registers.rax = static_cast<uint32_t>(cycles);
    registers.rdx = cycles >> 32;
    if (is_rdtscp) registers.rcx = 0;
  }
  registers.rip += is_rdtscp ? 3 : 2;
  return true;
}

}  // namespace ordain::runner::processor
