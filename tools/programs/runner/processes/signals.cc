#include "tools/programs/runner/processes/signals.h"

#include <fcntl.h>
#include <sys/prctl.h>
#include <sys/ptrace.h>
#include <sys/signalfd.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <bit>
#include <csignal>
#include <cstring>
#include <utility>

#include "sim/base/quirks/runner.h"
#include "tools/programs/runner/handlers.h"
#include "tools/programs/runner/processes/processes.h"
#include "tools/programs/runner/supervision/host_limits.h"
#include "tools/programs/runner/time/query_loops.h"

namespace ordain::runner {
namespace {

enum class Disposition : uint8_t { ignored, handled, stops, fatal };

Disposition disposition(const Process& process, int signal) {
  const std::string status = contents_of(proc_entry(process.real, "status"));
  const SignalSet bit = signal_bit(signal);
  if ((number_after(status, "SigCgt:", 16) & bit) != 0) return Disposition::handled;
  SignalSet ignored = number_after(status, "SigIgn:", 16);
  for (const int harmless : {SIGCHLD, SIGURG, SIGWINCH, SIGCONT}) ignored |= signal_bit(harmless);
  if ((ignored & bit) != 0) return Disposition::ignored;
  return signal >= SIGSTOP && signal <= SIGTTOU ? Disposition::stops : Disposition::fatal;
}

// The start of the kernel's struct sigaction.
struct SignalAction {
  sighandler_t handler = SIG_DFL;
  uint64_t flags = 0;
};

SignalAction action_for(Tracee& tracee, uint64_t signal) {
  if (tracee.call(SYS_rt_sigaction, {signal, 0, vdso::kScratch, 8}) != 0) return {};
  return tracee.get<SignalAction>(vdso::kScratch);
}

SignalSet effective_mask(const Thread& thread) {
  return thread.wait.mask ? *thread.wait.mask : thread.tracee.blocked_signals();
}

Thread* choose_receiver(Machine& machine, const Process& process, int thread_id, int signal) {
  Thread* first = nullptr;
  for (auto& [id, thread] : machine.threads) {
    if (thread.process != process.id || thread.gone || thread.wait.what == Wait::For::ever)
      continue;
    if (thread_id != 0 && thread_id != id) continue;
    if ((effective_mask(thread) & signal_bit(signal)) == 0) return &thread;
    if (first == nullptr) first = &thread;
  }
  return first;
}

// Returns the signal's details with virtual ids.
siginfo_t describe_signal(const Process& process, int signal) {
  const auto known = process.origins.find(signal);
  const SignalOrigin origin =
      known != process.origins.end() ? known->second : SignalOrigin{SI_USER, process.id};
  siginfo_t info{};
  info.si_signo = signal;
  info.si_code = origin.code;
  info.si_pid = origin.process;
  info.si_uid = origin.code == SI_TIMER ? 0 : process.user;
  info.si_value.sival_ptr = reinterpret_cast<void*>(origin.value);  // also si_status
  return info;
}

void withdraw_signal(Process& process, Thread& thread, int signal) {
  if ((thread.raised & signal_bit(signal)) != 0) {  // takes it back from the kernel
    thread.tracee.put(vdso::kScratch, std::array<uint64_t, 3>{signal_bit(signal), 0, 0});
    thread.tracee.call(SYS_rt_sigtimedwait, {vdso::kScratch, 0, vdso::kScratch + 8, 8});
  }
  process.unclaimed &= ~signal_bit(signal);
  thread.queued &= ~signal_bit(signal);
  thread.raised &= ~signal_bit(signal);
}

// Returns whether a signalfd has taken the signal, which must be blocked.
bool pass_to_signal_file(Process& process, int signal) {
  std::erase_if(process.signal_files, [&](const auto& entry) {
    return entry.second.pipe.reader.identity() != process.file(entry.first).identity();
  });
  for (const auto& [number, file] : process.signal_files) {
    if ((file.signals & signal_bit(signal)) == 0) continue;
    const siginfo_t info = describe_signal(process, signal);
    signalfd_siginfo record{};
    record.ssi_signo = signal;
    record.ssi_code = info.si_code;
    record.ssi_pid = info.si_pid;
    record.ssi_status = record.ssi_int = info.si_status;
    // A full pipe drops the signal, as Linux merges it with an earlier one.
    return write(file.pipe.writer.get(), &record, sizeof record) > 0 || errno == EAGAIN;
  }
  return false;
}

// Linux lets only SIGSTOP stop a group that no parent in its session could continue.
bool has_job_control(const Machine& machine, const Process& process) {
  if (machine.has(quirk::unrelated_processes)) return false;
  return std::any_of(machine.processes.begin(), machine.processes.end(), [&](const auto& entry) {
    const Process& member = entry.second;
    if (member.group != process.group || member.status || member.parent == 0) return false;
    const Process& parent = machine.processes.at(member.parent);
    return parent.group != member.group && parent.session == member.session;
  });
}

void stop_or_continue(Machine& machine, Process& process, int signal) {
  constexpr int kContinued = 0xFFFF;
  const bool stops = signal != SIGCONT;
  if (std::exchange(process.stopped, stops) == stops || machine.has(quirk::unrelated_processes))
    return;
  process.unreported_stop = stops ? W_STOPCODE(signal) : kContinued;
  notify_parent(machine, process, process.unreported_stop);
}

}  // namespace

void send_signal(Machine& machine, Process& process, int thread_id, int signal,
                 const SignalOrigin& origin) {
  if (process.status) return;
  if (signal == SIGKILL) return end_process(machine, process, SIGKILL);
  if (signal == SIGSTOP && process.id == machine.first_id && !machine.is_lone_command) {
    return machine.finish(ProgramEnd::killed, "was stopped by SIGSTOP");
  }
  if (signal == SIGSTOP || signal == SIGCONT) stop_or_continue(machine, process, signal);
  Thread* receiver = choose_receiver(machine, process, thread_id, signal);
  if (receiver == nullptr || signal == SIGSTOP) return;
  const bool is_blocked = (receiver->tracee.blocked_signals() & signal_bit(signal)) != 0;
  if (!is_blocked) {
    const Disposition action = disposition(process, signal);
    if (action == Disposition::stops && has_job_control(machine, process))
      stop_or_continue(machine, process, signal);
    if (action == Disposition::stops || action == Disposition::ignored) return;
  }
  process.origins[signal] = origin;
  if (is_blocked && pass_to_signal_file(process, signal)) return;
  receiver->queued |= signal_bit(signal);
  if (is_blocked && thread_id == 0 && !machine.has(quirk::signals_stay_with_thread))
    process.unclaimed |= signal_bit(signal);
}

void claim_signals(Machine& machine, Thread& thread, SignalSet wanted) {
  Process& process = machine.process_of(thread);
  if ((process.unclaimed & wanted) == 0) return;
  for (auto& [id, other] : machine.threads) {
    if (other.process != process.id || other.gone || id == thread.id) continue;
    while (const SignalSet left = (other.queued | other.raised) & process.unclaimed & wanted) {
      const int signal = std::countr_zero(left) + 1;
      withdraw_signal(process, other, signal);
      thread.queued |= signal_bit(signal);
    }
  }
}

void claim_unblocked_signals(Machine& machine, Thread& thread) {
  if (machine.process_of(thread).unclaimed == 0) return;
  claim_signals(machine, thread, ~thread.tracee.blocked_signals());
}

SignalOrigin describe_status(int id, int status) {
  if (WIFCONTINUED(status)) return {CLD_CONTINUED, id, SIGCONT};
  if (WIFSTOPPED(status)) return {CLD_STOPPED, id, uint64_t(WSTOPSIG(status))};
  if (WIFEXITED(status)) return {CLD_EXITED, id, uint64_t(WEXITSTATUS(status))};
  return {CLD_KILLED, id, uint64_t(WTERMSIG(status))};
}

void notify_parent(Machine& machine, const Process& process, int status) {
  if (process.parent == 0) return;
  for (auto& [id, thread] : machine.threads) {
    const bool waits = thread.process == process.parent && thread.wait.what == Wait::For::child;
    if (waits) thread.wait.woken = true;
  }
  Process& parent = machine.processes.at(process.parent);
  if (process.status || (action_for(*parent.first_thread, SIGCHLD).flags & SA_NOCLDSTOP) == 0)
    send_signal(machine, parent, 0, SIGCHLD, describe_status(process.id, status));
}

// The kernel keeps and inherits the setting, but its real parent is the runner.
void signal_orphans(Machine& machine, const Process& parent, int thread_id) {
  if (machine.has(quirk::unrelated_processes)) return;
  for (auto& [id, thread] : machine.threads) {
    Process& child = machine.process_of(thread);
    if (thread.gone || child.parent != parent.id) continue;
    if (thread_id != 0 && child.parent_thread != thread_id) continue;
    if (thread.tracee.call(SYS_prctl, {PR_GET_PDEATHSIG, vdso::kScratch}) != 0) continue;
    if (const int signal = thread.tracee.get<int>(vdso::kScratch))
      send_signal(machine, child, 0, signal, {SI_USER, parent.id});
  }
}

bool discards_children(Machine& machine, const Process& parent) {
  if (machine.has(quirk::lasting_zombies) || parent.status) return false;
  const auto [handler, flags] = action_for(machine.threads.at(parent.id).tracee, SIGCHLD);
  return handler == SIG_IGN || (flags & SA_NOCLDWAIT) != 0;
}

// The first handler decides. Linux delivers the signals of faults first, and then by number.
bool restarts_after_signal(Thread& thread) {
  constexpr SignalSet kFaults = signal_bit(SIGILL) | signal_bit(SIGTRAP) | signal_bit(SIGBUS) |
                                signal_bit(SIGFPE) | signal_bit(SIGSEGV) | signal_bit(SIGSYS);
  thread.queued |= thread.tracee.take_held_signals();
  const SignalSet due = thread.queued & ~thread.tracee.blocked_signals();
  for (SignalSet left : {due & kFaults, due & ~kFaults}) {
    for (; left != 0; left &= left - 1) {
      const auto [handler, flags] = action_for(thread.tracee, std::countr_zero(left) + 1);
      if (handler != SIG_DFL && handler != SIG_IGN) return (flags & SA_RESTART) != 0;
    }
  }
  return due != 0;
}

bool has_deliverable_signal(const Thread& thread) {
  const SignalSet pending = thread.queued | (thread.wait.mask ? thread.raised : 0);
  return pending != 0 && (pending & ~effective_mask(thread)) != 0;
}

void raise_queued_signals(const Process& process, Thread& thread) {
  thread.queued |= thread.tracee.take_held_signals();
  thread.raised |= thread.queued;
  for (; thread.queued != 0; thread.queued &= thread.queued - 1) {
    syscall(SYS_tgkill, process.real, thread.tracee.id(), std::countr_zero(thread.queued) + 1);
  }
}

int on_signal_stop(Machine& machine, Thread& thread, int signal) {
  Process& process = machine.process_of(thread);
  Tracee& tracee = thread.tracee;
  siginfo_t info{};
  ptrace(PTRACE_GETSIGINFO, tracee.id(), 0, &info);
  tracee.load_registers();
  if (processor::emulate_instruction(machine.clock, tracee, info)) return 0;
  thread.raised &= ~signal_bit(signal);
  process.unclaimed &= ~signal_bit(signal);
  check_host_signal(machine, thread, info);
  const Disposition action = disposition(process, signal);
  if (action == Disposition::fatal) end_process(machine, process, signal);
  if (action != Disposition::handled) return 0;
  if (info.si_code <= 0) {  // not a fault
    info = describe_signal(process, signal);
    ptrace(PTRACE_SETSIGINFO, tracee.id(), 0, &info);
  }
  return signal;
}

Outcome create_signal_file(Call& call) {
  int number = call.integer(0);
  if (number == -1) {
    const uint64_t flags = call.number == SYS_signalfd4 ? call.arguments[3] : 0;
    const long result = call.tracee.call(SYS_pipe2, {vdso::kScratch, flags});
    if (result < 0) return call.answer(result);
    const auto [reader, writer] = call.tracee.get<std::array<int, 2>>(vdso::kScratch);
    const Pipe pipe{call.process.file(reader), call.process.file(writer)};
    fcntl(pipe.writer.get(), F_SETFL, O_NONBLOCK);
    fcntl(pipe.writer.get(), F_SETPIPE_SZ, 4'096);  // the same for every user
    call.tracee.call(SYS_close, {uint64_t(writer)});
    call.process.signal_files[number = reader].pipe = pipe;
  }
  const auto file = call.process.signal_files.find(number);
  if (file == call.process.signal_files.end()) return call.answer(-EINVAL);
  const SignalSet wanted = file->second.signals = call.tracee.get<SignalSet>(call.arguments[1]);
  claim_signals(call.machine, call.thread, wanted);
  for (SignalSet left = (call.thread.queued | call.thread.raised) & wanted; left != 0;
       left &= left - 1) {
    const int signal = std::countr_zero(left) + 1;
    withdraw_signal(call.process, call.thread, signal);
    pass_to_signal_file(call.process, signal);
  }
  return call.answer(number);
}

// A `target` of 0 or below names process groups, as in kill().
Outcome signal_processes(Call& call, int target, int thread_id, int signal) {
  if (signal < 0 || signal >= NSIG) return call.answer(-EINVAL);
  if (signal == 0) note_query(call, target);
  Machine& machine = call.machine;
  const int group = target == 0 ? call.process.group : -target, sender = call.process.id;
  std::vector<int> receivers;
  for (const auto& [id, process] : machine.processes) {
    if (process.status && process.parent == 0 && !machine.has(quirk::lasting_zombies))
      continue;  // reaped
    if (id == target || process.group == group || (target == -1 && id != sender)) {
      receivers.push_back(id);
    }
  }
  // A stale lock file names such an id. No real process has one above PID_MAX_LIMIT.
  const bool is_simulated = target > (1 << 22) && !machine.has(quirk::harmless_probes_refused);
  if (receivers.empty() && !is_simulated &&
      (std::abs(target) < machine.first_id || target >= machine.next_id)) {
    return call.refuse(ESRCH, "", "a node can signal only its own processes");
  }
  const auto thread = machine.threads.find(thread_id);
  const bool has_thread = thread != machine.threads.end() && thread->second.process == target;
  if (receivers.empty() || (thread_id != 0 && !has_thread)) {
    return call.answer(-ESRCH);
  }
  for (const int id : receivers) {
    const SignalOrigin origin{thread_id != 0 ? SI_TKILL : SI_USER, sender};
    if (signal != 0) send_signal(machine, machine.processes.at(id), thread_id, signal, origin);
  }
  return call.answer(0);
}

Outcome suspend_until_signal(Call& call) {
  if (!call.waited) {
    Wait wait{.what = Wait::For::signal, .deadline = {}};
    if (call.number == SYS_rt_sigsuspend) wait.mask = call.tracee.get<SignalSet>(call.arguments[0]);
    return call.park(std::move(wait));
  }
  if (!call.waited->mask) return call.answer(-EINTR);
  call.thread.queued |= call.thread.raised & ~*call.waited->mask;
  return call.pass();  // returns at once, because the signal is raised first
}

Outcome accept_signal(Call& call) {
  Thread& thread = call.thread;
  const auto wanted = call.tracee.get<SignalSet>(call.arguments[0]);
  claim_signals(call.machine, thread, wanted);
  if (const SignalSet pending = (thread.queued | thread.raised) & wanted; pending != 0) {
    const int signal = std::countr_zero(pending) + 1;
    withdraw_signal(call.process, call.thread, signal);
    call.tracee.put(call.arguments[1], describe_signal(call.process, signal));
    return call.answer(signal);
  }
  if (call.waited) return call.answer(call.has_timed_out() ? -EAGAIN : -EINTR);
  const uint64_t timeout = call.arguments[2];
  return call.park(
      {.what = Wait::For::signal,
       .deadline = timeout == 0 ? Deadline{} : call.machine.clock.after(call.duration_at(timeout)),
       .mask = call.tracee.blocked_signals() & ~wanted});
}

}  // namespace ordain::runner
