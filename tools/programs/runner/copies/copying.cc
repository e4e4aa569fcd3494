#include "tools/programs/runner/copies/copying.h"

#include <sched.h>
#include <sys/syscall.h>

#include <algorithm>
#include <csignal>

#include "tools/programs/runner/copies/file_table.h"
#include "tools/programs/runner/copies/mappings.h"
#include "tools/programs/runner/processes/processes.h"

namespace ordain::runner {
namespace {

void take_over(Thread& thread, const Thread& original, const Tracee& tracee) {
  thread = original;
  thread.tracee = tracee;
  thread.tracee.copy_processor_state(original.tracee);
  thread.queued |= thread.raised;  // fork() does not copy pending signals
  thread.raised = 0;
  for (WatchedFile& watched : thread.wait.files) watched.file = {};
}

void copy_signal_stack(Tracee& from, Tracee& to) {
  from.call(SYS_sigaltstack, {0, vdso::kScratch});
  const auto stack = from.get<stack_t>(vdso::kScratch);
  if ((stack.ss_flags & SS_DISABLE) != 0) return;
  to.put(vdso::kScratch, stack);
  to.call(SYS_sigaltstack, {vdso::kScratch});
}

}  // namespace

bool may_be_copied(const Machine& machine) {
  return !machine.has_ended() && machine.guests.empty() &&
         std::all_of(machine.processes.begin(), machine.processes.end(), [&](const auto& entry) {
           const Process& process = entry.second;
           return process.status ||
                  (process.id == machine.first_id && process.signal_files.empty());
         });
}

bool fork_machine(Machine& original, Machine& copy) {
  constexpr uint64_t kThreadFlags =
      CLONE_VM | CLONE_FS | CLONE_FILES | CLONE_SIGHAND | CLONE_THREAD | CLONE_SYSVSEM;
  const int id = original.first_id;
  Thread& old_first = original.threads.at(id);
  const std::optional<Tracee> forked = old_first.tracee.clone(0);
  if (!forked) return false;
  Process process = original.processes.at(id);
  process.handle = {};
  process.cpu_seen = 0;
  Thread& first = add_process(copy, std::move(process), *forked);
  take_over(first, old_first, *forked);
  if (!replace_mappings(original, copy) || !replace_open_files(original, copy)) return false;

  for (auto& [thread_id, old] : original.threads) {
    if (thread_id == id || old.gone) continue;
    const std::optional<Tracee> tracee = first.tracee.clone(kThreadFlags);
    if (!tracee) return false;
    Thread& thread = copy.threads[thread_id];
    take_over(thread, old, *tracee);
    copy_signal_stack(old.tracee, thread.tracee);
  }
  return true;
}

}  // namespace ordain::runner
