#include "tools/programs/runner/time/go_monitor.h"

#include <sys/syscall.h>

#include <algorithm>

#include "sim/base/quirks/runner.h"

namespace ordain::runner {
namespace {

constexpr int64_t kMonitorSleep = 20'000;
constexpr int64_t kLongestMonitorNap = 250 * kMillisecond;  // it also starts periodic collections
constexpr int64_t kMonitorPatience =
    10 * kMillisecond;  // then it polls in a blocked thread's place

// Go's linker puts the note with the build id near the start of the file.
bool is_go_program(const Process& process) {
  constexpr std::string_view kTypeAndOwner("\4\0\0\0Go\0\0", 8);
  const std::string start = contents_of(proc_entry(process.real, "exe"), 4096);
  return start.find(kTypeAndOwner) != start.npos;
}

// A thread in any other wait may hold a processor.
bool waits_in_go_scheduler(const Thread& thread, const Thread& monitor) {
  constexpr uint64_t kNear = 4096, kPolledEvents = 128;
  const Registers& registers = thread.tracee.registers();
  if (thread.wait.what == Wait::For::futex) {  // the runtime's follows its sleep in one small file
    return registers.instruction_pointer() - monitor.tracee.registers().instruction_pointer() <
           kNear;
  }
  // The scheduler polls on the stack on which it waits for futexes. A goroutine has its own.
  return thread.wait.what == Wait::For::files && registers.call() == SYS_epoll_pwait &&
         registers.arguments()[2] == kPolledEvents && registers.arguments()[3] != 0 &&
         thread.futex_stack - registers.stack_pointer() < kNear;
}

bool has_woken_worker(const Machine& machine, const Thread& monitor) {
  return std::any_of(machine.threads.begin(), machine.threads.end(), [&](const auto& entry) {
    const Thread& other = entry.second;
    return other.process == monitor.process && other.wait.woken &&
           waits_in_go_scheduler(other, monitor);
  });
}

void add_round(Machine& machine, const Thread& monitor) {
  for (auto& [id, other] : machine.threads) {
    if (other.process == monitor.process) ++other.wait.monitor_rounds;
  }
}

}  // namespace

std::optional<MonitorNap> begin_monitor_nap(Call& call, int64_t requested, Deadline end) {
  if (call.number != SYS_nanosleep || requested != kMonitorSleep ||
      call.thread.id == call.process.id || call.machine.has(quirk::eager_go_monitor)) {
    return std::nullopt;
  }
  std::optional<bool>& runs_go = call.thread.runs_go;
  if (!runs_go) runs_go = is_go_program(call.process);
  if (!*runs_go) return std::nullopt;
  // A round that has handed a processor on counts twice.
  if (has_woken_worker(call.machine, call.thread)) add_round(call.machine, call.thread);
  return MonitorNap{end.at - call.machine.clock.now, end.at, call.machine.clock.now};
}

void count_monitor_round(Machine& machine, const Thread& thread) {
  if (!thread.runs_go.value_or(false)) return;
  if (thread.wait.what != Wait::For::time && thread.wait.what != Wait::For::futex) return;
  add_round(machine, thread);
}

void end_sleeps_of_go_thieves(Machine& machine) {
  constexpr long kSleepOfThief = 3'000;  // usleep(3) in runqgrab()
  for (auto& [id, thread] : machine.threads) {
    Wait& wait = thread.wait;
    if (thread.gone || wait.what != Wait::For::time || thread.last_call != SYS_nanosleep ||
        wait.deadline.at <= machine.clock.now)
      continue;
    const auto time = thread.tracee.get<timespec>(thread.tracee.registers().arguments()[0]);
    if (time.tv_sec == 0 && time.tv_nsec == kSleepOfThief &&
        is_go_program(machine.process_of(thread)))
      wait.deadline.at = machine.clock.now;
  }
}

bool adjust_monitor_naps(Machine& machine) {
  const int64_t now = machine.clock.now;
  bool has_ended_nap = false;
  for (auto& [id, monitor] : machine.threads) {
    if (monitor.gone || !monitor.wait.monitor_nap) continue;
    MonitorNap& nap = *monitor.wait.monitor_nap;
    const bool is_extended = nap.end <= now;
    if (is_extended) nap.end = now + nap.length;
    int64_t end = nap.began + nap.length + kLongestMonitorNap;
    bool is_needed = false, is_woken = false;
    for (const auto& [other_id, other] : machine.threads) {
      if (other.gone || other.process != monitor.process || other_id == id ||
          waits_in_go_scheduler(other, monitor)) {
        continue;
      }
      const bool awaits_file = other.wait.what == Wait::For::files;
      // Such a thread cannot keep the only processor.
      if (!awaits_file || machine.processors > 1) end = nap.began + kMonitorPatience;
      if (other.wait.monitor_rounds >= 2 && !other.spinning_since) continue;
      is_needed = true;
      is_woken |= is_extended && awaits_file;
    }
    monitor.wait.deadline.at = is_woken ? now : is_needed ? nap.end : end;
    has_ended_nap |= is_woken;
  }
  return has_ended_nap;
}

}  // namespace ordain::runner
