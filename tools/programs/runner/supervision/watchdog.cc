#include "tools/programs/runner/supervision/watchdog.h"

#include <poll.h>
#include <sys/ptrace.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <ctime>
#include <utility>

#include "sim/base/quirks/runner.h"
#include "tools/programs/runner/code/stalls.h"
#include "tools/programs/runner/processes/processes.h"
#include "tools/programs/runner/supervision/heartbeat.h"
#include "tools/programs/runner/supervision/supervision.h"

namespace ordain::runner {
namespace {

constexpr int64_t kLongestKernelWait = 30 * kSecond;      // real time
constexpr int64_t kFirstSpinSearch = 100 * kMillisecond;  // CPU time
constexpr int64_t kLongestSpin = kSecond;                 // virtual time
constexpr int64_t kLongestSpinNap = 20 * kMillisecond;    // virtual time

int64_t cpu_time_of(pid_t process) {
  clockid_t clock = 0;
  timespec used{};
  if (clock_getcpuclockid(process, &clock) == 0) clock_gettime(clock, &used);
  return used.tv_sec * kSecond + used.tv_nsec;
}

std::string computed_for(uint64_t time) {
  return "computed for " + (time % kSecond == 0 ? std::to_string(time / kSecond) + " s"
                                                : std::to_string(time / kMillisecond) + " ms");
}

// An interrupt can overtake the trap of a breakpoint. A single step would then consume the trap.
bool has_pending_trap(const Tracee& tracee) {
  const std::string status = contents_of(proc_entry(tracee.id(), "status"));
  return (number_after(status, "SigPnd:", 16) & ~tracee.blocked_signals() & signal_bit(SIGTRAP)) !=
         0;
}

// Such a thread may hold a spin lock, or be the next in its queue.
bool has_interrupted_thread(const Machine& machine) {
  return machine.may_stall && std::ranges::any_of(machine.threads, [](const auto& entry) {
           return entry.second.wait.breakpoint != 0 || entry.second.spinning_since;
         });
}

bool is_write_call(long number) {
  return number == SYS_write || number == SYS_writev || number == SYS_sendto ||
         number == SYS_sendmsg;
}

bool has_result(const Machine& machine, const ProgramOutput::Piece& piece) {
  if (!piece.changes.empty() && piece.changes.back().is_sync()) return true;
  if (!machine.network) return !piece.text.empty();
  return std::any_of(piece.packets.begin(), piece.packets.end(),
                     [](const Packet& packet) { return !packet.data.empty(); });
}

// A thread that waits for its turn was interrupted by the runner. A runtime takes very short sleeps
// while it passes work between its threads.
bool is_at_rest(const Machine& machine) {
  constexpr int64_t kShortestRest = 4 * vdso::kLead;
  return std::all_of(machine.threads.begin(), machine.threads.end(), [&](const auto& entry) {
    const Wait& wait = entry.second.wait;
    return entry.second.gone ||
           (wait.what != Wait::For::turn && wait.deadline.at > machine.clock.now + kShortestRest);
  });
}

}  // namespace

void note_progress(Machine& machine, const ProgramOutput& output) {
  for (const ProgramOutput::Piece& piece : output.pieces) {
    if (has_result(machine, piece)) machine.has_new_result = true;
  }
  if (!machine.has_new_result || !is_at_rest(machine)) return;
  machine.has_new_result = false;
  machine.cpu_debt = 0;
}

void Watchdog::restart(const Thread& thread) {
  cpu_since_stop_ = asleep_ = 0;
  has_sample_ = false;
  const bool may_spin = thread.has_spun || has_interrupted_thread(machine_);
  next_spin_search_ = may_spin ? kMillisecond : kFirstSpinSearch;
}

std::optional<int> Watchdog::await_stop(Thread& thread) {
  Tracee& tracee = thread.tracee;
  while (!machine_.has_ended() && !thread.gone) {
    if (const auto hook = heartbeat_hook.load()) hook();
    if (const std::optional<int> status = tracee.try_wait()) return status;
    // The timer runs across steps, so its first signal does not show that this step is long.
    if (!std::exchange(was_interrupted_, true)) continue;
    const Finding finding = examine(thread);
    if (finding == Finding::none) continue;
    ptrace(PTRACE_INTERRUPT, tracee.id(), 0, 0);
    const int status = tracee.wait();
    if (status >> 16 != PTRACE_EVENT_STOP) return status;
    tracee.load_registers();
    const bool is_early = !thread.has_spun && cpu_since_stop_ < kFirstSpinSearch;
    const SpinSearch search = is_early ? SpinSearch::brief : SpinSearch::full;
    if (finding == Finding::blocked ? park_if_blocked(thread)
                                    : !has_pending_trap(tracee) && park_if_spinning(thread, search))
      break;
    if (std::cmp_greater(cpu_since_stop_, machine_.limits.cpu_between_calls)) {
      end_as_busy(&Limits::cpu_between_calls, computed_for(machine_.limits.cpu_between_calls));
    }
    tracee.resume();
    has_sample_ = false;  // single steps are not the program's work
  }
  return std::nullopt;
}

Watchdog::Finding Watchdog::examine(Thread& thread) {
  const int64_t used = check_cpu();
  // A loop that allocates should run into the memory limit, however slow page faults are.
  const size_t memory = check_memory();
  const bool has_grown = memory > most_memory_ + kMebibyte / 4;
  most_memory_ = std::max(most_memory_, memory);
  if (std::exchange(has_sample_, true) && !has_grown) cpu_since_stop_ += used;

  const char state = thread.tracee.state();
  if (state == 'Z') abort_for_lost_thread();
  if (state == 'S' && relieve_output(thread)) return Finding::none;
  if (machine_.has_ended() || thread.gone) return Finding::none;
  if (state == 'S') {
    // The line has the number, the arguments, the stack pointer and the return address.
    const std::string call = contents_of(proc_entry(thread.tracee.id(), "syscall"));
    blocked_ = {static_cast<long>(number_after(call, "", 10)), number_after(call, " 0x", 16),
                number_after(call.substr(call.rfind(' ') + 1), "0x", 16)};
    if (is_write_call(blocked_.number)) return Finding::blocked;
    if ((asleep_ += kLookEvery) > kLongestKernelWait) {
      machine_.finish(ProgramEnd::busy_loop, "hung in a system call that the runner cannot park");
    }
  }
  if (state != 'R' || cpu_since_stop_ < next_spin_search_) return Finding::none;
  next_spin_search_ = std::min(std::max(4 * cpu_since_stop_, kFirstSpinSearch),
                               static_cast<int64_t>(machine_.limits.cpu_between_calls) + 1);
  return Finding::busy;
}

// Empties the output pipes for as long as the thread fills them. Returns whether they held
// anything.
bool Watchdog::relieve_output(const Thread& thread) {
  if (machine_.streams.drain() == 0) return false;
  do {
    check_output();
    sched_yield();
  } while (!machine_.has_ended() && thread.tracee.state() == 'S' && machine_.streams.drain() > 0);
  return true;
}

// The thread has filled a pipe that another thread must empty. It is parked in its call, and the
// handler writes the rest. For engine 0.7, it sees a short write, or repeats an empty one.
bool Watchdog::park_if_blocked(Thread& thread) {
  Tracee& tracee = thread.tracee;
  const uint64_t behind = blocked_.return_address - tracee.registers().instruction_pointer();
  const bool restarts = behind == processor::kCallInstructionSize ||
                        (behind == 0 && tracee.registers().is_restarting());
  const long written = behind == 0 ? std::max(tracee.registers().result(), 0L) : 0;
  if (!restarts && (machine_.has(quirk::blocked_writes_restart) || written == 0)) return false;
  Registers& registers = tracee.edit_registers();
  registers.set_instruction_pointer(blocked_.return_address);
  registers.set_argument(0, blocked_.file);
  tracee.come_to_rest();
  if (machine_.has(quirk::blocked_writes_restart)) {
    registers.repeat_call(blocked_.number);
  } else {
    registers.set_call(blocked_.number);
  }
  thread.wait = {.what = Wait::For::files,
                 .deadline = {},
                 .files = {{static_cast<int>(blocked_.file), POLLOUT}},
                 .transferred = static_cast<size_t>(written)};
  return true;
}

// A spin is an endless loop if it lasts long and no other thread serves the program's input.
bool Watchdog::park_if_spinning(Thread& thread, SpinSearch search) {
  if (thread.tracee.registers().is_restarting() || !stop_in_spin(thread.tracee, search))
    return false;
  thread.tracee.come_to_rest();
  const int64_t now = machine_.clock.now, since = thread.spinning_since.value_or(now);
  thread.spinning_since = since;
  constexpr int64_t kRestBetweenSpins = kLongestSpin / 20;
  if (since - thread.spin_nap_end > kRestBetweenSpins) thread.first_spin.reset();
  thread.first_spin = has_stalled_thread(machine_) ? now : thread.first_spin.value_or(now);
  thread.has_spun = true;
  thread.wait = {.deadline = {now + std::clamp((now - since) / 2, vdso::kLead, kLongestSpinNap)}};
  thread.spin_nap_end = thread.wait.deadline.at;
  const bool is_served = machine_.input_reader != 0 && machine_.input_reader != thread.id;
  const bool is_alone = machine_.threads.size() == 1 && machine_.process_of(thread).timers.empty();
  if (is_alone || (!is_served && now - *thread.first_spin > kLongestSpin)) {
    machine_.finish(ProgramEnd::busy_loop, "is stuck in an endless loop");
  }
  return true;
}

bool Watchdog::still_spins(Thread& thread) {
  // The first single step only leaves the call at which the thread rests.
  return thread.tracee.single_step() && park_if_spinning(thread, SpinSearch::full);
}

size_t memory_of(const Process& process) {
  if (process.status || process.vfork_parent != 0) return 0;
  size_t kibibytes = 0;
  const std::string status = contents_of(proc_entry(process.real, "status"));
  for (const char* kind : {"RssAnon:", "RssShmem:", "VmSwap:", "VmPTE:"}) {
    kibibytes += number_after(status, kind, 10);
  }
  return kibibytes * 1024;
}

size_t Watchdog::check_memory() {
  size_t bytes = 0;
  for (const auto& [id, process] : machine_.processes) bytes += memory_of(process);
  if (bytes > machine_.limits.memory) {
    machine_.exceed(&Limits::memory, ProgramEnd::too_much_memory,
                    "used more than " + in_mebibytes(machine_.limits.memory) + " of memory");
  }
  return bytes;
}

int64_t Watchdog::check_cpu() {
  int64_t used = 0;
  for (auto& [id, process] : machine_.processes) {
    if (process.status) continue;
    const int64_t total = std::max(cpu_time_of(process.real), process.cpu_seen);
    used += total - std::exchange(process.cpu_seen, total);
  }
  const int64_t now = machine_.clock.now;
  const int64_t elapsed = now - std::exchange(machine_.cpu_debt_paid_at, now);
  machine_.cpu_debt = std::max<int64_t>(machine_.cpu_debt + used - elapsed, 0);
  if (std::cmp_greater(machine_.cpu_debt, machine_.limits.cpu_debt)) {
    end_as_busy(&Limits::cpu_debt, computed_for(machine_.limits.cpu_debt));
  }
  return used;
}

void Watchdog::check_output() {
  if (machine_.streams.drained_in_step() > machine_.limits.output_per_step)
    end_as_flooding(&Limits::output_per_step);
}

// Whether a loop that prints first reaches the limit of time or of output depends on the computer's
// speed, so both end alike, except for the advice.
void Watchdog::end_as_busy(ProgramLimit limit, const std::string& activity) {
  constexpr size_t kFlood = kMebibyte / 4;
  if (machine_.streams.drained_in_step() > kFlood) end_as_flooding(limit);
  const std::string why = activity + " without waiting; it may be in an endless loop";
  if (limit != &Limits::cpu_between_calls || machine_.threads.size() == 1)
    return machine_.exceed(limit, ProgramEnd::busy_loop, why);
  machine_.exceed(limit, ProgramEnd::busy_loop,
                  why +
                      ". If that loop waits for another thread, put a short sleep into it, because "
                      "no other thread runs until it makes a system call",
                  "only if the work ends by itself");
}

void Watchdog::end_as_flooding(ProgramLimit limit) {
  machine_.exceed(limit, ProgramEnd::too_much_output,
                  "kept writing to stdout or stderr without waiting");
}

}  // namespace ordain::runner
