#include "tools/programs/runner/processes/processes.h"

#include <fcntl.h>
#include <sched.h>
#include <sys/resource.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <csignal>
#include <utility>

#include "sim/base/quirks/runner.h"
#include "sim/core/machine_assert.h"
#include "tools/programs/runner/files/modes.h"
#include "tools/programs/runner/files/paths.h"
#include "tools/programs/runner/handlers.h"
#include "tools/programs/runner/processes/futexes.h"
#include "tools/programs/runner/processes/guests.h"
#include "tools/programs/runner/processes/process_handles.h"
#include "tools/programs/runner/processes/scripts.h"
#include "tools/programs/runner/processes/signals.h"
#include "tools/programs/runner/processes/spawn.h"
#include "tools/programs/runner/sanitizers.h"
#include "tools/programs/runner/stops.h"
#include "tools/programs/runner/time/timers.h"

namespace ordain::runner {
namespace {

// The kernel gets the first set of flags. The runner implements the second, with virtual ids.
constexpr uint64_t kRealCloneFlags =
    CLONE_VM | CLONE_FS | CLONE_FILES | CLONE_SIGHAND | CLONE_THREAD | CLONE_SYSVSEM | CLONE_SETTLS;
constexpr uint64_t kEmulatedCloneFlags = CSIGNAL | CLONE_VFORK | CLONE_PARENT_SETTID |
                                         CLONE_CHILD_SETTID | CLONE_CHILD_CLEARTID |
                                         CLONE_DETACHED | CLONE_PIDFD;

bool has_room_for_child(Machine& machine, bool is_thread) {
  const Limits& limits = machine.limits;
  const size_t live = std::count_if(machine.processes.begin(), machine.processes.end(),
                                    [](const auto& entry) { return !entry.second.status; });
  if (!is_thread && live >= limits.processes) {
    machine.exceed(&Limits::processes, ProgramEnd::too_many_threads,
                   "ran more than " + std::to_string(limits.processes) + " processes at once");
  } else if (machine.threads.size() + machine.processes.size() - live >= limits.threads) {
    machine.exceed(&Limits::threads, ProgramEnd::too_many_threads,
                   "ran more than " + std::to_string(limits.threads) + " threads at once");
  }
  return !machine.has_ended();
}

Process child_of(const Process& parent, int id, bool serves_sanitizer) {
  return {.id = id,
          .parent = parent.id,
          .group = parent.group,
          .session = parent.session,
          .lender = parent.lender,
          .last_mapping = parent.last_mapping,
          .shares_memory = parent.shares_memory,
          .traces_writes = parent.traces_writes,
          .directory = parent.directory,
          .umask = parent.umask,
          .user = parent.user,
          .user_group = parent.user_group,
          .emulated = parent.emulated,
          .code = parent.code,
          .trap = parent.trap,
          .guest = parent.guest,
          .sanitizers = parent.sanitizers,
          .sanitizer_output = parent.sanitizer_output.for_child(),
          .serves_sanitizer = serves_sanitizer};
}

void retire_thread(Thread& thread) {
  MACHINE_ASSERT(thread.id != thread.process && !thread.gone);
  thread.tracee.edit_registers().set_call(SYS_exit);
  thread.tracee.resume();
  thread.tracee.reap();
  thread.gone = true;
}

// The kernel finds interpreters itself, from the real working directory, which is the root.
bool has_hidden_interpreter(const Isolation& isolation, std::string path) {
  constexpr int kMostInterpreters = 6;
  for (int depth = 0; isolation.hidden && depth < kMostInterpreters; ++depth) {
    path = "/" + interpreter_of(path);
    struct stat status {};
    if (is_hidden(isolation, path)) return true;
    if (stat(path.c_str(), &status) != 0 || !S_ISREG(status.st_mode)) break;
  }
  return false;
}

constexpr SignalSet kCrashSignals = signal_bit(SIGSEGV) | signal_bit(SIGABRT) | signal_bit(SIGBUS) |
                                    signal_bit(SIGILL) | signal_bit(SIGFPE) | signal_bit(SIGTRAP);

// Returns whether the stack of a process may explain this end.
bool has_telling_stack(const Machine& machine, int status) {
  if (WIFEXITED(status) || WTERMSIG(status) == machine.stop_signal) return false;
  return !machine.is_lone_command || (kCrashSignals & signal_bit(WTERMSIG(status))) != 0;
}

// A signal that another process has sent is no crash.
void end_if_child_crashed(Machine& machine, const Process& child, int status) {
  if (machine.allows_child_crashes || !child.guest.empty() || !WIFSIGNALED(status)) return;
  const int signal = WTERMSIG(status);
  const auto origin = child.origins.find(signal);
  if (origin != child.origins.end() && origin->second.process != child.id) return;
  if (signal == SIGABRT && machine.disk.has_failed) return;  // its parent may recover
  if ((kCrashSignals & signal_bit(signal)) == 0) return;
  if (!machine.has_ended()) machine.wait_status = status;
  const std::string name = contents_of(proc_entry(child.real, "comm"));
  machine.finish(ProgramEnd::killed, "had a child process (" + name.substr(0, name.find('\n')) +
                                         ") that was killed by " + signal_name(signal));
}

// Lies behind the paths that handlers stage.
constexpr uint64_t kScriptLine = vdso::kScratch + 0x4000, kScriptArguments = kScriptLine + 512;

bool is_moved_script(const Call& call, const Place& place) {
  const bool sees_real_path = call.machine.has(quirk::tmp_is_home) && is_within(place.real, "/tmp");
  const bool is_moved =
      place.area == Place::Area::own || (!call.machine.mounts.empty() && !place.is_direct);
  return is_moved && !sees_real_path && call.arguments[0] != kScriptLine &&
         S_ISREG(place.status.st_mode) && (place.status.st_mode & S_IXUSR) != 0 &&
         !interpreter_of(place.real).empty();
}

Outcome execute_interpreter(Call& call, const Place& place) {
  constexpr size_t kMostArguments = 8'000;
  std::string line;
  std::vector<uint64_t> words;
  for (const std::string& word : interpreter_words(place.real)) {
    words.push_back(kScriptLine + line.size());
    line += word + '\0';
  }
  words.push_back(call.arguments[0]);
  for (uint64_t at = call.arguments[1]; words.back() != 0;) {
    if (words.size() > kMostArguments) return call.answer(-E2BIG);
    words.push_back(call.tracee.get<uint64_t>(at += sizeof at));
  }
  call.tracee.write(kScriptLine, line);
  call.tracee.write(kScriptArguments,
                    {reinterpret_cast<const char*>(words.data()), words.size() * sizeof(uint64_t)});
  call.arguments[0] = kScriptLine;
  call.arguments[1] = kScriptArguments;
  return execute(call);
}

bool may_join_group(const Machine& machine, const Process& process, int group) {
  // The runner's first process leads a session, which a shell's command does not expect.
  if (process.session == process.id) return process.parent == 0;
  return group == process.id ||
         std::any_of(machine.processes.begin(), machine.processes.end(), [&](const auto& entry) {
           return entry.second.group == group && entry.second.session == process.session;
         });
}

Outcome report_child(Call& call, int id, int status) {
  if (call.number == SYS_wait4) {
    if (id != 0) call.tracee.put(call.arguments[1], status);
    call.tracee.put(call.arguments[3], rusage{});
    return id == 0 ? call.answer_idle(0) : call.answer(id);
  }
  siginfo_t info{};
  if (id != 0) {
    const SignalOrigin origin = describe_status(id, status);
    info.si_signo = SIGCHLD;
    info.si_code = origin.code;
    info.si_pid = id;
    info.si_status = static_cast<int>(origin.value);
  }
  call.tracee.put(call.arguments[2], info);
  call.tracee.put(call.arguments[4], rusage{});
  return id == 0 ? call.answer_idle(0) : call.answer(0);
}

}  // namespace

Thread& add_process(Machine& machine, Process process, const Tracee& tracee) {
  MACHINE_ASSERT(!machine.processes.contains(process.id) && !machine.threads.contains(process.id));
  const int id = process.id;
  Process& added = machine.processes[id] = std::move(process);
  Thread& thread = machine.threads[id] = {tracee, id, id};
  added.real = tracee.id();
  added.first_thread = &thread.tracee;
  added.handle = Descriptor(checked(syscall(SYS_pidfd_open, added.real, 0), "open a pidfd"));
  return thread;
}

std::string describe_end(int status) {
  return WIFEXITED(status) ? "exited with status " + std::to_string(WEXITSTATUS(status))
                           : "was killed by " + signal_name(WTERMSIG(status));
}

void end_process(Machine& machine, Process& process, int status) {
  if (process.status) return;
  for (auto& [id, each] : machine.processes) {  // the first process ends all others
    if (id == process.id || process.id == machine.first_id) end_sanitizer_output(machine, each);
  }
  if (process.id != machine.first_id) end_if_child_crashed(machine, process, status);
  if (process.id == machine.first_id || machine.has_ended()) {
    const bool is_exit = !has_telling_stack(machine, status);
    report_stop(machine, {is_exit ? Stop::Kind::exit : Stop::Kind::signal}, &process);
  }
  if (machine.clock.holder == process.id) save_last_reading(machine);
  machine.kill(process, status);
  follow_closed_timers(machine, process);
  close_unused_files(machine);
  if (process.id == machine.first_id) {
    if (!machine.has_ended()) machine.wait_status = status;
    return machine.finish(WIFEXITED(status) ? ProgramEnd::exited : ProgramEnd::killed,
                          describe_end(status));
  }
  release_vfork_parent(machine, process);
  update_process_handles(machine, process);
  signal_orphans(machine, process, 0);
  for (auto& [id, child] : machine.processes) {
    if (child.parent == process.id) child.parent = 0;
  }
  if (!process.guest.empty()) note_guest_exit(machine, process, status);
  if (process.parent == 0) return;
  notify_parent(machine, process, status);
  if (discards_children(machine, machine.processes.at(process.parent))) process.parent = 0;
}

void release_vfork_parent(Machine& machine, Process& process) {
  const auto parent = machine.threads.find(std::exchange(process.vfork_parent, 0));
  if (parent != machine.threads.end()) parent->second.wait = {};
}

Outcome create_child(Call& call, const Tracee::Arguments& request) {
  const auto [flags, stack, parent_id_at, child_id_at, storage, unused] = request;
  Machine& machine = call.machine;
  if ((flags & ~(kRealCloneFlags | kEmulatedCloneFlags)) != 0) {
    return call.refuse(EINVAL, "", "the runner does not support these flags");
  }
  const bool is_thread = (flags & CLONE_THREAD) != 0;
  if (!has_room_for_child(machine, is_thread)) return Outcome::suspend;
  const bool serves_sanitizer = is_call_of_sanitizer(call.process, call.tracee);
  std::optional<Tracee> tracee = call.tracee.clone(flags & kRealCloneFlags, stack, storage);
  if (!tracee) return call.answer(-EINVAL);
  tracee->skip_call(0);
  if (is_thread && !serves_sanitizer && !machine.has_own_threads) {
    // In Java and JavaScript, switches reach only the runtime.
    const std::string program = link_target(proc_entry(call.process.real, "exe"));
    machine.has_own_threads = !program.ends_with("/java") && !program.ends_with("/node");
  }
  const int id = machine.next_id++;
  Thread& child = is_thread
                      ? machine.threads[id] = {*tracee, id, call.process.id}
                      : add_process(machine, child_of(call.process, id, serves_sanitizer), *tracee);
  if (!is_thread) machine.process_of(child).parent_thread = call.thread.id;
  if ((flags & CLONE_PARENT_SETTID) != 0) call.tracee.put(parent_id_at, id);
  if ((flags & CLONE_PIDFD) != 0) {
    call.tracee.put(parent_id_at, static_cast<int>(open_process_handle(call, id, 0)));
  }
  if ((flags & CLONE_CHILD_SETTID) != 0) child.tracee.put(child_id_at, id);
  if ((flags & CLONE_CHILD_CLEARTID) != 0) child.clear_at_exit = child_id_at;
  call.answer(id);
  if ((flags & CLONE_VFORK) == 0 || is_thread) return call.park({});
  machine.process_of(child).vfork_parent = call.thread.id;
  return call.park({.what = Wait::For::vfork, .deadline = {}});
}

Outcome exit_thread(Call& call) {
  Machine& machine = call.machine;
  const bool is_last =
      std::none_of(machine.threads.begin(), machine.threads.end(), [&](const auto& entry) {
        const Thread& other = entry.second;
        return other.process == call.process.id && &other != &call.thread && !other.gone &&
               other.wait.what != Wait::For::ever;
      });
  if (is_last || call.number == SYS_exit_group) {
    end_process(machine, call.process, W_EXITCODE(call.integer(0) & 0xFF, 0));
    return Outcome::suspend;
  }
  if (call.tracee.put(call.thread.clear_at_exit, 0)) {
    wake_futex(machine, call.process.id, call.thread.clear_at_exit, 1);
  }
  // The first thread stays, because the kernel would report its exit only after all others.
  if (call.thread.id == call.process.id) {
    call.park({.what = Wait::For::ever, .deadline = {}});
  } else {
    retire_thread(call.thread);
  }
  signal_orphans(machine, call.process, call.thread.id);
  return Outcome::suspend;
}

// The first thread makes the call, so that the real ids stay. The kernel would wait for the runner
// to reap the other threads, so they end beforehand, once the call is likely to succeed.
Outcome execute(Call& call) {
  Machine& machine = call.machine;
  const Place place = resolve(call, AT_FDCWD, call.arguments[0], Links::follow);
  if (const int error = place.error_if_missing()) return call.answer(-error);
  if (mode_refuses(call, place, X_OK)) return call.answer(-EACCES);
  if (is_moved_script(call, place)) return execute_interpreter(call, place);
  // The runner could not trace a program that it cannot read.
  if (!S_ISREG(place.status.st_mode) || access(place.real.c_str(), R_OK | X_OK) != 0) {
    return call.answer(-EACCES);
  }
  if (has_hidden_interpreter(machine.isolation, place.real)) return call.answer(-ENOENT);
  note_opened(machine, place);
  const std::string name =
      call.tracee.read_path(call.tracee.registers().arguments()[0]).value_or("");
  Thread& first = machine.threads.at(call.process.id);
  if (&first != &call.thread) {
    first.tracee.copy_processor_state(call.tracee);
    first.wait = {};
  }
  for (auto& [id, thread] : machine.threads) {
    if (thread.process == first.process && id != first.id && !thread.gone) retire_thread(thread);
  }
  save_last_reading(machine);
  const uint64_t path = place.is_direct ? call.arguments[0] : first.tracee.stage(place.real);
  const long result = first.tracee.call(SYS_execve, {path, call.arguments[1], call.arguments[2]});
  result == Tracee::kExecuted ? prepare_image(machine, first) : first.tracee.skip_call(result);
  if (result == Tracee::kExecuted && !machine.mounts.empty() && !machine.has_ended())
    name_process(first.tracee, name);
  return Outcome::suspend;
}

// `wanted` is as for waitpid(), and `options` as for waitid().
Outcome wait_for_child(Call& call, int wanted, int options) {
  if ((options & (WEXITED | WSTOPPED | WCONTINUED)) == 0) return call.answer(-EINVAL);
  if (call.waited && !call.waited->woken) return call.interrupt();
  const int group = wanted == 0 ? call.process.group : -wanted;
  bool has_child = false;
  for (auto& [id, child] : call.machine.processes) {
    if (child.parent != call.process.id) continue;
    if (wanted != -1 && wanted != id && child.group != group) continue;
    has_child = true;
    const int status = child.status.value_or(child.unreported_stop);
    const int kind = child.status ? WEXITED : WIFSTOPPED(status) ? WSTOPPED : WCONTINUED;
    if ((options & kind) == 0 || (!child.status && status == 0)) continue;
    if ((options & WNOWAIT) == 0) {
      child.unreported_stop = 0;
      if (child.status) child.parent = 0;  // the scheduler then forgets it
    }
    return report_child(call, id, status);
  }
  if (!has_child) return call.answer(-ECHILD);
  if ((options & WNOHANG) != 0) return report_child(call, 0, 0);
  call.thread.idle_calls = 0;
  return call.park({.what = Wait::For::child, .deadline = {}});
}

Outcome use_process_group(Call& call) {
  const bool names_process = call.number != SYS_getpgrp && call.number != SYS_setsid;
  const int id = names_process && call.integer(0) != 0 ? call.integer(0) : call.process.id;
  const auto found = call.machine.processes.find(id);
  if (found == call.machine.processes.end()) return call.answer(-ESRCH);
  Process& process = found->second;
  const bool is_strict = !call.machine.has(quirk::unrelated_processes);
  if (is_strict && process.status && process.parent == 0) return call.answer(-ESRCH);  // reaped
  if (call.number == SYS_setsid) {
    if (is_strict && process.group == id && process.parent != 0) return call.answer(-EPERM);
    process.group = process.session = id;
  }
  if (call.number != SYS_setpgid)
    return call.answer(call.number == SYS_getsid ? process.session : process.group);
  const int group = call.integer(1) != 0 ? call.integer(1) : id;
  if (is_strict && id != call.process.id && process.parent != call.process.id)
    return call.answer(-ESRCH);
  if (is_strict && !may_join_group(call.machine, process, group)) return call.answer(-EPERM);
  process.group = group;
  if (!is_strict) process.session = group;
  return call.answer(0);
}

Outcome wait_for_child_by_kind(Call& call) {
  const int kind = call.integer(0), id = call.integer(1);
  if (constexpr int kByHandle = 3; kind == kByHandle) {  // P_PIDFD
    const std::optional<int> child = process_of_handle(call, id);
    return child ? wait_for_child(call, *child, call.integer(3)) : call.answer(-EBADF);
  }
  return wait_for_child(call, kind == P_ALL ? -1 : kind == P_PGID ? -id : id, call.integer(3));
}

Outcome set_exit_address(Call& call) {
  call.thread.clear_at_exit = call.arguments[0];
  return call.answer(call.thread.id);
}

}  // namespace ordain::runner
