#include "tools/programs/runner/stops.h"

#include <sys/prctl.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <algorithm>
#include <csignal>

#include "tools/programs/runner/call_table.h"
#include "tools/programs/runner/code/breakpoints.h"
#include "tools/programs/runner/filter.h"
#include "tools/programs/runner/handlers.h"
#include "tools/programs/runner/streams/transfer.h"

namespace ordain::runner {
namespace {

// One SIGSTOP stops the whole process, and threads that are detached afterwards join that stop. No
// thread executes another instruction, and no further signal is left for the debugger.
ReleasedProcess release_process(Machine& machine, Thread& chosen) {
  constexpr int kMostLooks = 10'000;
  constexpr useconds_t kBetweenLooks = 1000;
  Tracee& tracee = chosen.tracee;
  ReleasedProcess out{machine.process_of(chosen).real, tracee.id(), chosen.id};
  tracee.halt();
  release_all_code(machine.process_of(chosen), tracee);
  tracee.call(SYS_prctl, {PR_SET_PDEATHSIG, SIGKILL});           // replaces PTRACE_O_EXITKILL
  tracee.call(SYS_prctl, {PR_SET_PTRACER, uint64_t(getpid())});  // for Yama; fails without it
  syscall(SYS_tgkill, out.id, out.thread, SIGSTOP);
  tracee.detach();
  for (int looks = 0; tracee.state() != 'T'; ++looks) {
    if (looks == kMostLooks || tracee.state() == 'Z') abort_for_lost_thread();
    usleep(kBetweenLooks);
  }
  for (auto& [id, thread] : machine.threads) {
    if (thread.process != chosen.process || thread.gone || id == chosen.id) continue;
    thread.tracee.detach();
    if (id < chosen.id) ++out.thread_number;
  }
  return out;
}

const std::string& node_of_process(const Machine& machine, const Process& process) {
  return process.guest.empty() ? machine.node : process.guest;
}

}  // namespace

void follow_writes(Machine& machine) {
  if (machine.network || machine.has_ended() || !Inspection::follows(machine.node)) return;
  Call call(machine, machine.threads.at(machine.first_id));
  add_filter(call, write_filter());
}

bool take_followed_write(Machine& machine, Thread& thread) {
  if (machine.network || !Inspection::follows(machine.node)) return false;
  const Call call(machine, thread);
  const SystemCall* known = find_system_call(call.number);
  if (known == nullptr || known->action != kTraceWrites || call.process.traces_writes) return false;
  report_call(call);
  return true;
}

void report_call(const Call& call) {
  if (call.waited || !Inspection::follows(node_of_process(call.machine, call.process))) return;
  if (call.number == SYS_fsync || call.number == SYS_fdatasync) {
    return report_stop(call.machine, {Stop::Kind::sync});
  }
  constexpr long kWrites[] = {SYS_write, SYS_writev, SYS_sendto, SYS_sendmsg};
  if (std::count(std::begin(kWrites), std::end(kWrites), call.number) == 0) return;
  const int number = call.integer(0);
  const bool sends = call.process.emulated.contains(number);
  if (!sends && !call.machine.streams.is_output(call.process.file(number))) return;
  report_stop(call.machine,
              {sends ? Stop::Kind::send : Stop::Kind::print, "", number, bytes_to_write(call)});
}

void report_stop(Machine& machine, Stop stop, const Process* process) {
  const bool is_end = stop.kind >= Stop::Kind::exit;
  if (!is_end && machine.guests.empty() && !Inspection::follows(machine.node)) return;
  Thread* chosen = nullptr;
  for (auto& [id, thread] : machine.threads) {
    if (thread.gone || (process != nullptr && thread.process != process->id)) continue;
    if (!is_end && !Inspection::follows(node_of_process(machine, machine.process_of(thread))))
      continue;
    if (chosen == nullptr || id == machine.last_scheduled) chosen = &thread;
  }
  if (chosen == nullptr) return;
  stop.node = node_of_process(machine, machine.process_of(*chosen));
  stop.release = [&] { return release_process(machine, *chosen); };
  Inspection::report(stop);
}

}  // namespace ordain::runner
