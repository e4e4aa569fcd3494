// The instructions of arm64 whose results differ between runs, or under single steps.
#include <elf.h>
#include <sys/auxv.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <sys/uio.h>
#include <unistd.h>

#include <algorithm>
#include <cstring>

#include "tools/programs/runner/files/sparse_files.h"
#include "tools/programs/runner/machine.h"

namespace ordain::runner::processor {
namespace {

constexpr Opcode kRegisterField = 31;  // the value 31 names the zero register or the stack pointer
// MRS from CNTFRQ_EL0, CNTVCT_EL0 and CNTVCTSS_EL0, which differ only in the last byte.
constexpr Opcode kReadFrequency = 0xD53B'E000, kReadCounter = 0xD53B'E040;
constexpr Opcode kReadOrderedCounter = 0xD53B'E0C0, kLastByte = 0xFF;
constexpr Opcode kReplacedRead = 0x0000'C700;  // UDF, which always faults; it keeps the last byte

bool reads_counter(Opcode opcode) {
  opcode &= ~kRegisterField;
  return opcode == kReadFrequency || opcode == kReadCounter || opcode == kReadOrderedCounter;
}

// Returns the instruction as it was before any patch.
Opcode next_instruction(const Tracee& tracee) {
  const auto opcode = tracee.get<Opcode>(tracee.registers().instruction_pointer());
  return (opcode & ~kLastByte) == kReplacedRead ? kReadFrequency | (opcode & kLastByte) : opcode;
}

void finish_instruction(Tracee& tracee, Opcode target, uint64_t result) {
  user_regs_struct& general = tracee.edit_registers().raw.general;
  if (target != kRegisterField) general.regs[target] = result;
  general.pc += sizeof(Opcode);
}

// Matches LDXR, STXR and their variants, for one register or a pair.
bool is_exclusive(Opcode opcode) {
  return (opcode & 0x3FA0'0000) == 0x0800'0000 || (opcode & 0xBFA0'0000) == 0x8820'0000;
}

bool emulate_exclusive_store(Tracee& tracee, Opcode opcode) {
  constexpr Opcode kIsPair = 1U << 21;
  const user_regs_struct& general = tracee.registers().raw.general;
  const auto operand = [&](int shift, uint64_t special) -> uint64_t {
    const Opcode index = (opcode >> shift) & kRegisterField;
    return index == kRegisterField ? special : general.regs[index];
  };
  const auto bytes_of = [&](uint64_t value) {
    return std::string(reinterpret_cast<const char*>(&value), size_t{1} << (opcode >> 30));
  };
  std::string bytes = bytes_of(operand(0, 0));
  if ((opcode & kIsPair) != 0) bytes += bytes_of(operand(10, 0));
  if (!tracee.write(operand(5, general.sp), bytes)) return false;
  finish_instruction(tracee, (opcode >> 16) & kRegisterField, 0);
  return true;
}

template <class T>
std::vector<T> read_array(const Descriptor& file, uint64_t offset, uint64_t count) {
  if (offset > size_of(file)) return {};
  const std::string bytes = read_at(file, offset, count * sizeof(T));
  std::vector<T> items(bytes.size() / sizeof(T));
  bytes.copy(reinterpret_cast<char*>(items.data()), items.size() * sizeof(T));
  return items;
}

std::vector<Elf64_Shdr> code_sections(const Descriptor& file) {
  const auto header = read_array<Elf64_Ehdr>(file, 0, 1);
  if (header.empty() || std::memcmp(header[0].e_ident, ELFMAG, SELFMAG) != 0) return {};
  auto sections = read_array<Elf64_Shdr>(file, header[0].e_shoff, header[0].e_shnum);
  std::erase_if(sections, [](const Elf64_Shdr& it) { return (it.sh_flags & SHF_EXECINSTR) == 0; });
  return sections;
}

void add_patches(const Descriptor& file, uint64_t begin, uint64_t end, CodePatches& found) {
  constexpr uint64_t kBlock = 0x1'0000;
  for (; begin < end; begin += kBlock) {
    uint64_t at = begin;
    const uint64_t count = std::min(kBlock, end - begin) / sizeof(Opcode);
    for (const Opcode opcode : read_array<Opcode>(file, begin, count)) {
      if (reads_counter(opcode))
        found.patches.push_back({at, kReplacedRead | (opcode & kLastByte)});
      at += sizeof opcode;
    }
  }
}

}  // namespace

long set_inherited_traps() { return 0; }

bool has_optional_trap() {
  int mode = 0;
  return prctl(PR_GET_TSC, &mode, 0, 0, 0) == 0;
}

// Random keys would put random bits into the return addresses on the stack. Pointer authentication
// is turned off, and gets fixed keys for kernels before 5.13. A processor may lack it altogether.
void prepare_thread(Tracee& tracee) {
  constexpr uint64_t kAddressKeys = 0x407, kGenericKey = 0x408, kEnabledKeys = 0x40A;  // NT_ARM_
  for (const uint64_t set : {kAddressKeys, kGenericKey, kEnabledKeys}) {
    std::array<uint64_t, 8> zeros{};
    iovec area{zeros.data(), sizeof zeros};
    ptrace(PTRACE_SETREGSET, tracee.id(), set, &area);
  }
  if (traps_instructions()) tracee.call(SYS_prctl, {PR_SET_TSC, PR_TSC_SIGSEGV});
}

// Shows only features that compute. Among the others are random numbers, memory tags, the identity
// of the core, and SVE and SME, whose registers do not survive the runner's system calls.
uint64_t visible_features(uint64_t type, uint64_t value) {
  constexpr uint64_t kThirdWord = 29, kFourthWord = 30;  // AT_HWCAP3 and AT_HWCAP4
  constexpr uint64_t kShown = (HWCAP_PACA - 1) & ~(HWCAP_EVTSTRM | HWCAP_CPUID | HWCAP_SVE);
  constexpr uint64_t kShown2 = HWCAP2_FLAGM2 | HWCAP2_FRINT | HWCAP2_I8MM | HWCAP2_BF16;
  if (type == AT_HWCAP) return value & kShown;
  if (type == AT_HWCAP2) return value & kShown2;
  return type == kThirdWord || type == kFourthWord ? 0 : value;
}

bool emulate_instruction(MachineClock& clock, Tracee& tracee, const siginfo_t& signal) {
  if (signal.si_code <= 0 || (signal.si_signo != SIGSEGV && signal.si_signo != SIGILL))
    return false;
  const Opcode opcode = next_instruction(tracee);
  if (!reads_counter(opcode)) return false;
  const bool is_frequency = (opcode & ~kRegisterField) == kReadFrequency;
  finish_instruction(tracee, opcode & kRegisterField, is_frequency ? kSecond : clock.read_cycles());
  return true;
}

// Constants share a segment with the code, so a file without section headers is only searched.
CodePatches find_patches(const Descriptor& file, uint64_t begin, uint64_t end) {
  const std::vector<Elf64_Shdr> sections = code_sections(file);
  CodePatches found;
  if (sections.empty()) {
    add_patches(file, begin, end, found);
    return {.is_incomplete = !found.patches.empty()};
  }
  for (const Elf64_Shdr& section : sections) {
    add_patches(file, std::max(begin, section.sh_offset),
                std::min(end, section.sh_offset + section.sh_size), found);
  }
  return found;
}

// A single step makes the next exclusive store fail, so every atomic operation would look like a
// spin. No other thread has run since the load, and the runner makes the store instead.
bool step_plain_instruction(Tracee& tracee, StepState& state) {
  constexpr Opcode kSystemCall = 0xD400'0001, kImmediate = 0xFFFF << 5, kIsLoad = 1U << 22;
  const Opcode opcode = next_instruction(tracee);
  if ((opcode & ~kImmediate) == kSystemCall || reads_counter(opcode)) return false;
  if (is_exclusive(opcode)) {
    const bool is_load = (opcode & kIsLoad) != 0;
    if (std::exchange(state.has_exclusive_load, is_load) && !is_load) {
      return emulate_exclusive_store(tracee, opcode);
    }
  }
  return tracee.single_step();
}

}  // namespace ordain::runner::processor
