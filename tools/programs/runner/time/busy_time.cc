#include "tools/programs/runner/time/busy_time.h"

#include <algorithm>
#include <utility>

#include "tools/programs/runner/processes/signals.h"
#include "tools/programs/runner/time/lock_convoys.h"
#include "tools/programs/runner/time/timers.h"

namespace ordain::runner {
namespace {

// Go's scheduler reads the clock only at some of its switches, so a reading stands for more work.
constexpr int64_t kCountOfReading = 4;
// The free count is used up well before the limit on CPU debt, and a user can raise both at once.
constexpr int64_t kFreeCountPerSecondOfDebt = 8'000;
constexpr int64_t kFreeCountOfThread = 400;  // after each time that it was idle
// The first cost is about what a loop of requests computes for each count, so its CPU debt stops
// growing. A faster rise would make long but finite work outlast the test's timeout.
constexpr int64_t kFirstCost = 60'000, kCountsPerNanosecond = 32;
constexpr int64_t kShortestBusyDelay = 5 * kMillisecond;
// The scheduler delays a thread for up to 3 ms, and its partner then waits without being idle.
constexpr int64_t kShortestIdleTime = 4 * kMillisecond;

int64_t excess_count(const Machine& machine) {
  const auto seconds = static_cast<int64_t>(machine.limits.cpu_debt / kSecond);
  return machine.busy.count - seconds * kFreeCountPerSecondOfDebt;
}

// Returns the virtual time that each count costs this thread.
int64_t cost_of_count(const Machine& machine, const Thread& thread) {
  const int64_t excess = excess_count(machine);
  if (excess <= 0 || thread.busy.count <= kFreeCountOfThread) return 0;
  return kFirstCost + excess / kCountsPerNanosecond;
}

void add_busy_count(Machine& machine, Thread& thread, int64_t count) {
  machine.busy.count += count;
  thread.busy.count += count;
}

bool waits_in_call(const Thread& thread) { return thread.wait.what != Wait::For::turn; }

// Go's workers poll while they pass work on, and its collector then waits for them. Its monitor
// polls even in an idle program.
bool is_idle_thread(const Thread& thread) {
  return thread.gone ||
         (waits_in_call(thread) && (!thread.wait.is_polling || thread.wait.monitor_nap));
}

// Without one, time cannot end a loop of calls, and the limit on calls reports it sooner.
bool has_pending_timer(const Machine& machine) {
  const auto is_set = [](const auto& entry) { return entry.second.deadline.at != kNever; };
  for (const auto& [id, process] : machine.processes) {
    if (std::any_of(process.timers.begin(), process.timers.end(), is_set) ||
        std::any_of(process.timer_files.begin(), process.timer_files.end(), is_set))
      return true;
  }
  return std::any_of(machine.threads.begin(), machine.threads.end(), [](const auto& entry) {
    const Thread& thread = entry.second;
    return !thread.gone && waits_in_call(thread) && thread.wait.deadline.at != kNever;
  });
}

}  // namespace

void begin_busy_turn(const Machine& machine, Thread& thread) {
  const int64_t now = machine.clock.now, parked = now - std::exchange(thread.busy.ran_at, now);
  if (waits_in_call(thread) && parked >= kShortestIdleTime) thread.busy = {.ran_at = now};
}

bool delay_busy_call(Machine& machine, Thread& thread) {
  if (!machine.is_lone_command || thread.tracee.registers().call() == processor::kClockExhausted)
    return false;
  add_busy_count(machine, thread, 1);
  thread.busy.pending_cost += cost_of_count(machine, thread);
  if (thread.busy.pending_cost < kShortestBusyDelay) return false;
  const int64_t delay = std::exchange(thread.busy.pending_cost, 0);
  if (!has_pending_timer(machine)) return false;
  machine.busy.charges.add(machine.clock.now, delay);
  charge_cpu_time(machine, thread, delay);
  thread.wait.deadline = {machine.clock.now + delay};
  return true;
}

int64_t charge_clock_readings(Machine& machine, Thread& thread) {
  if (!machine.is_lone_command) return 0;
  // In a convoy, a reading stands only for taking a lock, so the free work counts stops alone.
  if (has_lock_convoy(machine) && excess_count(machine) <= 0) {
    add_busy_count(machine, thread, 1);
    return 0;
  }
  // Any other call has replaced a lagging clock by the current one.
  const bool lags = thread.only_reads_clock && !is_charged_for_work(machine, thread);
  const int64_t span = vdso::kLead + (lags ? vdso::kLongestLag : 0);
  const int64_t count = span / vdso::kTick * kCountOfReading;
  const int64_t time = count * cost_of_count(machine, thread);
  add_busy_count(machine, thread, count);
  machine.busy.charges.add(machine.clock.now, time);
  return time;
}

bool is_charged_for_work(const Machine& machine, const Thread& thread) {
  return cost_of_count(machine, thread) > 0;
}

bool has_interrupted_busy_delay(const Machine& machine, const Thread& thread) {
  return is_charged_for_work(machine, thread) && !waits_in_call(thread) &&
         !thread.wait.is_stalled && has_deliverable_signal(thread);
}

void end_busy_step(Machine& machine) {
  const auto is_idle = [](const auto& entry) { return is_idle_thread(entry.second); };
  if (machine.busy.count > 0 &&
      std::all_of(machine.threads.begin(), machine.threads.end(), is_idle)) {
    machine.busy.count = 0;
    machine.convoy = {};
  }
}

}  // namespace ordain::runner
