#include "tools/programs/runner/go_monitor.h"

#include <sys/syscall.h>

#include <algorithm>

namespace ordain::runner {
namespace {

constexpr int64_t kMonitorSleep = 20'000;
constexpr int64_t kLongestMonitorNap = 250 * kMillisecond;  // it also starts periodic collections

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

}  // namespace

std::optional<MonitorNap> begin_monitor_nap(Call& call, int64_t requested, Deadline end) {
  if (call.number != SYS_nanosleep || requested != kMonitorSleep ||
      call.thread.id == call.process.id || call.machine.has(quirk::eager_go_monitor)) {
    return std::nullopt;
  }
  std::optional<bool>& runs_go = call.thread.runs_go;
  if (!runs_go) runs_go = is_go_program(call.process);
  if (!*runs_go) return std::nullopt;
  return MonitorNap{end.at - call.machine.clock.now, end.at, end.at + kLongestMonitorNap};
}

void adjust_monitor_naps(Machine& machine) {
  for (auto& entry : machine.threads) {
    Thread& monitor = entry.second;
    if (monitor.gone || !monitor.wait.monitor_nap) continue;
    MonitorNap& nap = *monitor.wait.monitor_nap;
    if (nap.end <= machine.clock.now) nap.end = machine.clock.now + nap.length;
    const bool is_idle =
        std::all_of(machine.threads.begin(), machine.threads.end(), [&](const auto& each) {
          const Thread& other = each.second;
          return other.gone || other.process != monitor.process || other.id == monitor.id ||
                 waits_in_go_scheduler(other, monitor);
        });
    monitor.wait.deadline.at = is_idle ? nap.end_if_idle : nap.end;
  }
}

}  // namespace ordain::runner
