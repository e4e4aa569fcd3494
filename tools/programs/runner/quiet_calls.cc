#include "tools/programs/runner/quiet_calls.h"

#include <sys/mman.h>
#include <sys/ptrace.h>
#include <sys/syscall.h>
#include <sys/wait.h>

#include <csignal>

#include "sim/base/quirks/runner.h"
#include "tools/programs/runner/call_table.h"
#include "tools/programs/runner/code/breakpoints.h"
#include "tools/programs/runner/code/random_code.h"
#include "tools/programs/runner/handlers.h"
#include "tools/programs/runner/processes/layout.h"
#include "tools/programs/runner/sanitizers.h"
#include "tools/programs/runner/stops.h"
#include "tools/programs/runner/supervision/host_limits.h"
#include "tools/programs/runner/supervision/probe.h"

namespace ordain::runner {
namespace {

void finish_mmap(Machine& machine, Thread& thread, const Tracee::Arguments& request) {
  const auto [hint, size, protection, flags, file, offset] = request;
  const bool loads_code =
      (protection & PROT_EXEC) != 0 && (flags & (MAP_ANONYMOUS | MAP_SHARED)) == 0;
  if ((flags & MAP_FIXED) != 0 && !loads_code && !host_limits_memory()) return;
  Process& process = machine.process_of(thread);
  const long result = map_memory(process, thread.tracee, request);
  thread.tracee.skip_call(result);
  if (result == -ENOMEM && (flags & MAP_HUGETLB) == 0) {
    const bool reserves = protection == PROT_NONE && (flags & MAP_STACK) == 0;
    check_failed_allocation(machine, process, size,
                            reserves ? Allocation::reservation : Allocation::memory);
  } else if (result >= 0 && loads_code) {
    const std::string link = "fd/" + std::to_string(int(file));
    MemoryRegion code{uint64_t(result), result + size, offset, true, "", protection};
    hide_random_instructions(machine, thread.tracee, link, code);
    if (machine.may_stall) code.name = link_target(proc_entry(thread.tracee.id(), link));
    find_sanitizer(machine, thread, link, code);
    note_mapped_code(machine, process, code, true);
  }
}

StopKind take_trapped_call(Machine& machine, Thread& thread) {
  constexpr int kFromSeccomp = 1;  // SYS_SECCOMP
  Tracee& tracee = thread.tracee;
  siginfo_t info{};
  ptrace(PTRACE_GETSIGINFO, tracee.id(), 0, &info);
  if (info.si_code != kFromSeccomp) return StopKind::signal;
  tracee.load_registers();
  if (const int error = info.si_errno >> kErrorShift) {
    machine.gaps.note_optional_call(call_name(info.si_syscall), error);
    tracee.skip_call(-error);
    return StopKind::quiet_call;
  }
  tracee.skip_call(-ENOSYS);
  tracee.come_to_rest();
  tracee.edit_registers().set_call(info.si_syscall);
  return StopKind::call;
}

bool may_be_quiet(const Machine& machine, long number) {
  if (!machine.may_stall) return needs_quiet_stop(number);
  const SystemCall* call = find_system_call(number);
  return call == nullptr || call->action != kTrace || !call->rules.empty();
}

}  // namespace

bool needs_quiet_stop(long number) {
  return number == SYS_mmap || number == SYS_mremap ||
         (number == SYS_mprotect && host_limits_memory()) ||
         (closes_descriptors(number) && !has_pidfd_getfd());
}

void finish_passed_call(Machine& machine, Thread& thread) {
  Tracee& tracee = thread.tracee;
  const long number = tracee.registers().call();
  if (!needs_quiet_stop(number)) return;
  const Tracee::Arguments request = tracee.registers().arguments();
  const Process& process = machine.process_of(thread);
  if (number == SYS_mmap) {
    finish_mmap(machine, thread, request);
  } else if (number == SYS_mremap) {
    const long result = remap_memory(process, tracee, request);
    if (result == -ENOMEM && (request[3] & MREMAP_MAYMOVE) != 0) {
      check_failed_allocation(machine, process, request[2], Allocation::memory);
    }
    tracee.skip_call(result);
  } else if (number == SYS_mprotect) {  // it also fails like this for unmapped memory
    const long result = tracee.call(number, request);
    if (result == -ENOMEM) {
      check_failed_allocation(machine, process, request[1], Allocation::reservation);
    }
    tracee.skip_call(result);
  } else if (number == SYS_close_range) {
    const uint32_t first = request[0], last = request[1], socket = process.lender.number;
    if (first > socket || last < socket) return;
    tracee.skip_call(first == socket ? 0 : tracee.call(number, {first, socket - 1, request[2]}));
  }
}

StopKind take_stop(Machine& machine, Thread& thread, int status) {
  const int event = status >> 16;
  if (event == 0) {
    return WSTOPSIG(status) == SIGSYS ? take_trapped_call(machine, thread) : StopKind::signal;
  }
  if (event != PTRACE_EVENT_SECCOMP) return StopKind::other;
  thread.tracee.load_registers();
  thread.last_call = thread.tracee.registers().call();
  if (machine.may_stall) release_changed_code(machine.process_of(thread), thread.tracee);
  if (take_followed_write(machine, thread) || answer_lock_query(machine, thread))
    return StopKind::quiet_call;
  if (machine.has(quirk::no_process_handles) &&
      thread.tracee.registers().call() == SYS_pidfd_open) {
    thread.tracee.skip_call(-ENOSYS);
    return StopKind::quiet_call;
  }
  if (machine.has(quirk::harmless_probes_refused) && thread.last_call == SYS_mincore) {
    machine.gaps.note_optional_call(call_name(SYS_mincore), ENOSYS);
    thread.tracee.skip_call(-ENOSYS);
    return StopKind::quiet_call;
  }
  if (!may_be_quiet(machine, thread.last_call)) return StopKind::call;
  unsigned long data = 0;
  ptrace(PTRACE_GETEVENTMSG, thread.tracee.id(), 0, &data);
  if (data != kQuietly) return StopKind::call;
  finish_passed_call(machine, thread);
  return StopKind::quiet_call;
}

}  // namespace ordain::runner
