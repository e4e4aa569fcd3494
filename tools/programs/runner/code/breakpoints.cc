#include "tools/programs/runner/code/breakpoints.h"

#include <sys/mman.h>
#include <sys/syscall.h>
#include <ucontext.h>
#include <unistd.h>

#include <algorithm>
#include <csignal>
#include <cstddef>

#include "sim/base/strings.h"

namespace ordain::runner {
namespace {

constexpr char kBreakpoint = '\xCC';
constexpr SignalSet kTrapBit = signal_bit(SIGTRAP);
constexpr uint64_t kDefaultHandler = 0, kIgnoringHandler = 1;

// The calls of these libraries are sites in their callers, where a report can name them.
bool is_system_library(std::string_view path) {
  const std::string_view name = after_last_slash(path);
  const std::string_view stem = name.substr(0, name.find_first_of(".-"));
  constexpr std::string_view kStems[] = {"ld",       "libc",       "libdl", "libm",
                                         "libgcc_s", "libpthread", "librt", "libstdc++"};
  return std::find(std::begin(kStems), std::end(kStems), stem) != std::end(kStems);
}

bool is_sanitizer_library(std::string_view path) {
  const std::string_view name = after_last_slash(path);
  return is_listed(name.substr(0, name.find('.')),
                   {"libtsan", "libubsan", "libasan", "liblsan", "libclang_rt"});
}

// Keeps only the part of each mapping that lies before the range.
void release_code(Process& process, const Tracee& tracee, uint64_t begin, uint64_t size) {
  for (MappedCode& code : process.code) {
    if (begin >= code.end || begin + size <= code.begin) continue;
    const uint64_t from = std::max(begin, code.begin);
    if (code.changes_applied > 0) {
      const std::shared_ptr<const CodeSites> sites = code_sites(code.path, code.has_sanitizer);
      for (const CodeSite& site : *sites) {
        if (code.address_of(site.offset) >= from) set_breakpoint(tracee, code, site, false);
      }
    }
    code.end = from;
  }
  std::erase_if(process.code, [](const MappedCode& code) { return code.begin == code.end; });
}

void follow_new_action(TrapSignal& trap, const Tracee& tracee) {
  const Tracee::Arguments arguments = tracee.registers().arguments();
  const auto signal = static_cast<int>(arguments[0]);
  TrapSignal::Action action;
  if (signal < 1 || signal >= NSIG || arguments[3] != sizeof(SignalSet)) return;
  if (!tracee.read(arguments[1], &action, sizeof action)) return;
  if (signal == SIGTRAP) trap.action = action;
  if ((action.flags & SA_NODEFER) == 0) action.mask |= signal_bit(signal);
  trap.blocked_by &= ~signal_bit(signal);
  if ((action.mask & kTrapBit) != 0) trap.blocked_by |= signal_bit(signal);
}

SignalSet mask_after_call(const Tracee& tracee) {
  const Registers& registers = tracee.registers();
  if (registers.call() == SYS_rt_sigreturn) {
    return tracee.get<SignalSet>(registers.stack_pointer() + offsetof(ucontext_t, uc_sigmask));
  }
  const SignalSet mask = tracee.blocked_signals();
  const Tracee::Arguments arguments = registers.arguments();
  SignalSet given = 0;
  if (registers.call() != SYS_rt_sigprocmask || arguments[3] != sizeof given ||
      !tracee.read(arguments[1], &given, sizeof given)) {
    return mask;
  }
  const auto how = static_cast<int>(arguments[0]);
  if (how == SIG_SETMASK) return given;
  return how == SIG_BLOCK ? mask | given : how == SIG_UNBLOCK ? mask & ~given : mask;
}

}  // namespace

const CodeSite* find_code_site(const CodeSites& sites, uint64_t offset) {
  const auto found = std::partition_point(
      sites.begin(), sites.end(), [&](const CodeSite& site) { return site.offset < offset; });
  return found != sites.end() && found->offset == offset ? &*found : nullptr;
}

void note_new_image(Process& process) {
  const bool is_ignored = process.trap.action.handler == kIgnoringHandler;
  process.trap = {{is_ignored ? kIgnoringHandler : kDefaultHandler}};
  process.code.clear();
}

// A file in the node's folder may change or vanish while it is mapped.
void note_mapped_code(const Machine& machine, Process& process, const MemoryRegion& region,
                      bool is_library) {
  if (!machine.may_stall || (region.protection & PROT_WRITE) != 0) return;
  if (machine.folder.inner_path(region.name) || is_system_library(region.name)) return;
  const bool has_sanitizer =
      !process.sanitizers.empty() && process.sanitizers.back().begin == region.begin;
  if (process.serves_sanitizer || (has_sanitizer && is_sanitizer_library(region.name))) return;
  process.code.push_back(
      {region.begin, region.end, region.file_offset, region.name, is_library, has_sanitizer});
}

void release_changed_code(Process& process, const Tracee& tracee) {
  const long number = tracee.registers().call();
  const Tracee::Arguments arguments = tracee.registers().arguments();
  if (number == SYS_munmap || number == SYS_mprotect || number == SYS_mremap ||
      (number == SYS_mmap && (arguments[3] & MAP_FIXED) != 0)) {
    release_code(process, tracee, arguments[0], arguments[1]);
  }
  if (number == SYS_mremap && (arguments[3] & MREMAP_FIXED) != 0) {
    release_code(process, tracee, arguments[4], arguments[2]);
  }
}

void release_all_code(Process& process, const Tracee& tracee) {
  release_code(process, tracee, 0, UINT64_MAX);
}

void set_breakpoint(const Tracee& tracee, const MappedCode& code, const CodeSite& site, bool on) {
  if (!code.has_offset(site.offset)) return;
  const uint64_t address = code.address_of(site.offset);
  const auto original = static_cast<char>(site.first_byte);
  if (tracee.get<char>(address) != (on ? original : kBreakpoint)) return;
  tracee.write_code(address, {on ? &kBreakpoint : &original, 1});
}

void step_over_breakpoint(Tracee& tracee, const MappedCode& code, const CodeSite& site) {
  set_breakpoint(tracee, code, site, false);
  if (tracee.single_step()) return set_breakpoint(tracee, code, site, true);
  tracee.try_wait();  // the instruction has faulted, and does so again when the thread resumes
}

bool follow_trap_signal(Process& process, const Thread& thread, int signal) {
  const Tracee& tracee = thread.tracee;
  TrapSignal& trap = process.trap;
  // At a signal's stop, the registers may still show a call that has returned.
  const bool enters_call = tracee.is_in_call() && tracee.registers().result() == -ENOSYS;
  if (enters_call && tracee.registers().call() == SYS_rt_sigaction) follow_new_action(trap, tracee);
  if (signal == SIGTRAP && (trap.action.flags & SA_RESETHAND) != 0) {
    trap.action.handler = kDefaultHandler;
  }
  if (std::none_of(process.code.begin(), process.code.end(),
                   [](const MappedCode& code) { return code.changes_applied > 0; })) {
    return false;
  }
  if (signal == 0) {
    return ((enters_call ? mask_after_call(tracee) : tracee.blocked_signals()) & kTrapBit) != 0;
  }
  if ((trap.blocked_by & signal_bit(signal)) != 0) return true;
  // Unlike ptrace, this file shows the temporary mask of sigsuspend() or ppoll().
  const std::string status = contents_of(proc_entry(tracee.id(), "status"));
  return (number_after(status, "SigBlk:", 16) & kTrapBit) != 0;
}

void restore_trap_signal(const Process& process, Thread& thread, bool was_blocked) {
  Tracee& tracee = thread.tracee;
  const TrapSignal::Action& action = process.trap.action;
  if (was_blocked) tracee.block_signals(tracee.blocked_signals() | kTrapBit);
  if (was_blocked ? action.handler != kDefaultHandler : action.handler == kIgnoringHandler) {
    tracee.come_to_rest();
    tracee.put(vdso::kScratch, action);
    tracee.call(SYS_rt_sigaction, {SIGTRAP, vdso::kScratch, 0, sizeof(SignalSet)});
  }
  if (was_blocked && (thread.raised & kTrapBit) != 0) {  // the trap has consumed a pending signal
    syscall(SYS_tgkill, process.real, tracee.id(), SIGTRAP);
  }
}

}  // namespace ordain::runner
