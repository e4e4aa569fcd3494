#include "tools/programs/runner/scheduler.h"

#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <climits>
#include <utility>

#include "sim/base/quirks/runner.h"
#include "sim/core/machine_assert.h"
#include "tools/programs/runner/files/async_io.h"
#include "tools/programs/runner/files/pacing.h"
#include "tools/programs/runner/network/readiness.h"
#include "tools/programs/runner/processes/processes.h"
#include "tools/programs/runner/processes/signals.h"
#include "tools/programs/runner/quiet_calls.h"
#include "tools/programs/runner/time/busy_time.h"
#include "tools/programs/runner/time/go_monitor.h"
#include "tools/programs/runner/time/query_loops.h"
#include "tools/programs/runner/time/timers.h"

namespace ordain::runner {
namespace {

constexpr int64_t kLongestPreemption = 3 * kMillisecond;
constexpr size_t kLongestTurn = 1000;         // calls
constexpr uint64_t kStepsBetweenChecks = 64;  // short steps escape the watchdog's timer

// A spinning thread is always parked at the same instruction, where it may hold a lock. After it
// has woken a waiter, it therefore naps before it can take that lock again.
bool yields_lock(const Machine& machine, Thread& thread) {
  if (!thread.has_spun || thread.last_call != SYS_futex) return false;
  if (machine.has(quirk::spinner_keeps_lock) || thread.tracee.registers().result() <= 0)
    return false;
  thread.wait = {.deadline = {machine.clock.now + vdso::kLead}};
  return true;
}

// A shortened delay still lets the other threads go first, and adds about 1.5 us for each call, so
// an endless loop reaches its timeout. Rare delays keep their length, because a race may need one.
int64_t shortened_delay(Machine& machine, int64_t delay) {
  constexpr int64_t kShortening = 32;
  const int64_t now = machine.clock.now;
  int64_t& repaid_at = machine.full_delays_repaid_at;
  if (repaid_at - now >= kLongestPreemption * kShortening) return delay / kShortening;
  repaid_at = std::max(repaid_at, now) + delay * kShortening;
  return delay;
}

void delay_thread(Machine& machine, Thread& thread, uint64_t random) {
  auto delay = static_cast<int64_t>(random % kLongestPreemption);
  if (machine.delays == ThreadDelays::doubled) delay *= 2;
  if (machine.delays == ThreadDelays::shortened) delay = shortened_delay(machine, delay);
  machine.delay_time.add(machine.clock.now, delay);
  thread.wait.deadline.at = machine.clock.now + delay;
}

}  // namespace

Scheduler::Scheduler(Machine& machine, Stalls& stalls, uint64_t seed, int cpu)
    : machine_(machine), stalls_(stalls), watchdog_(machine), cpu_(cpu) {
  if (seed != 0) order_.emplace(seed);
}

void Scheduler::run_until_idle() {
  // Since the last step, only input and timers can have made a file ready.
  files_may_differ_ =
      std::any_of(machine_.processes.begin(), machine_.processes.end(), [](const auto& entry) {
        return entry.second.status || !entry.second.timer_files.empty() ||
               !entry.second.signal_files.empty();
      });
  if (complete_async_io(machine_) || !machine_.guests.empty()) files_may_differ_ = true;
  for (; !machine_.has_ended(); files_may_differ_ = true) {
    forget_the_dead();
    if (machine_.streams.feed()) files_may_differ_ = true;
    const bool may_have_output = !files_may_differ_ || poll_files();
    if (Thread* thread = choose()) {
      run(*thread);
      continue;
    }
    if (may_have_output || !machine_.guests.empty()) {
      const bool was_maybe_full = machine_.streams.drain() >= PIPE_BUF / 2;
      watchdog_.check_output();
      if (was_maybe_full) continue;  // a thread may now be able to write
    }
    if (!adjust_monitor_naps(machine_)) break;
  }
  end_busy_step(machine_);
  if (++machine_.steps % kStepsBetweenChecks != 0) return;
  watchdog_.check_memory();
  watchdog_.check_cpu();
}

// Finds the threads whose files are ready, with one system call. Returns whether the output pipes
// hold anything.
bool Scheduler::poll_files() {
  polled_ = {{machine_.streams.end(1).get(), POLLIN, 0},
             {machine_.streams.end(2).get(), POLLIN, 0}};
  for (auto& [id, thread] : machine_.threads) {
    for (WatchedFile& watched : thread.wait.files) {
      if (!watched.file) watched.file = machine_.process_of(thread).file(watched.number);
      polled_.push_back({watched.file.get(), watched.events, 0});
    }
  }
  checked(TEMP_FAILURE_RETRY(poll(polled_.data(), polled_.size(), 0)), "poll a program's files");
  auto entry = polled_.begin() + 2;
  for (auto& [id, thread] : machine_.threads) {
    const auto first = std::exchange(entry, entry + std::ssize(thread.wait.files));
    thread.wait.has_ready_file = std::any_of(
        first, entry, [](const pollfd& file) { return file.fd < 0 || file.revents != 0; });
  }
  return ((polled_[0].revents | polled_[1].revents) & POLLIN) != 0;
}

bool Scheduler::is_ready(const Thread& thread) {
  const Wait& wait = thread.wait;
  if (machine_.process_of(thread).stopped) return false;
  if (wait.sync != 0) return wait.sync <= machine_.pacing.syncs_done;
  if (wait.woken || wait.has_ready_file || wait.deadline.at <= machine_.clock.now) return true;
  if (has_interrupted_busy_delay(machine_, thread)) return true;
  if (wait.what == Wait::For::turn || wait.what == Wait::For::vfork ||
      wait.what == Wait::For::ever) {
    return false;
  }
  return has_deliverable_signal(thread) ||
         (!wait.sockets.empty() && has_ready_socket(machine_, wait.sockets));
}

Thread* Scheduler::choose() {
  std::map<int, Thread>& threads = machine_.threads;
  ready_.clear();
  Switches* switches = stalls_.switches();
  if (switches != nullptr) switches->end_short_waits(machine_);
  const bool needs_all = order_ || switches != nullptr;
  auto next = threads.upper_bound(machine_.last_scheduled);
  for (size_t left = threads.size(); left > 0 && (needs_all || ready_.empty()); --left, ++next) {
    if (next == threads.end()) next = threads.begin();
    if (is_ready(next->second)) ready_.push_back(&next->second);
  }
  if (switches != nullptr) switches->omit_held(machine_, ready_);
  if (ready_.empty()) return nullptr;
  Thread* chosen = ready_[order_ ? order_->next() % ready_.size() : 0];
  machine_.last_scheduled = chosen->id;
  return chosen;
}

// Runs the thread until it is parked or gone.
void Scheduler::run(Thread& thread) {
  MACHINE_ASSERT(!thread.gone && !machine_.process_of(thread).status);
  thread.tracee.move_to_cpu(cpu_);
  begin_busy_turn(machine_, thread);
  publish_clock(machine_, thread);
  if (machine_.may_stall) stalls_.begin_turn(machine_, thread);
  count_monitor_round(machine_, thread);
  bool needs_handler = !thread.wait.is_at_quiet_call;
  if (thread.wait.what != Wait::For::turn) thread.loop = {};
  if (thread.wait.what == Wait::For::turn || !thread.tracee.is_in_call()) thread.wait = {};
  const bool has_signal = (thread.queued | thread.raised) != 0;
  if (thread.spinning_since && !has_signal && watchdog_.still_spins(thread)) return;
  // A breakpoint also ends the search for a spin, but must not change the length of its naps.
  if (!machine_.may_stall) thread.spinning_since.reset();
  for (size_t calls = 1;; ++calls) {
    claim_unblocked_signals(machine_, thread);
    if (std::exchange(needs_handler, true) && thread.tracee.is_in_call() && parks_in_call(thread))
      return;
    if (thread.gone || machine_.has_ended() || machine_.process_of(thread).stopped) return;
    if (!run_to_next_call(thread) || preempts(thread, calls)) return;
  }
}

// Handles the call at which the thread has stopped.
bool Scheduler::parks_in_call(Thread& thread) {
  if (handle_paced_call(machine_, thread) == Outcome::suspend || yields_lock(machine_, thread))
    return true;
  Switches* switches = stalls_.switches();
  return switches != nullptr && switches->holds_after_call(machine_, thread);
}

// Returns false if the thread is parked or gone instead.
bool Scheduler::run_to_next_call(Thread& thread) {
  Process& process = machine_.process_of(thread);
  raise_queued_signals(process, thread);
  StopKind stop = StopKind::other;
  for (int signal = 0; !thread.gone && !machine_.has_ended();) {
    if (machine_.may_stall) stalls_.before_resume(machine_, thread, signal);
    thread.tracee.resume(std::exchange(signal, 0));
    if (stop != StopKind::quiet_call) watchdog_.restart(thread);
    const std::optional<int> status = watchdog_.await_stop(thread);
    if (!status) return false;
    if (!WIFSTOPPED(*status)) abort_for_lost_thread();
    stop = take_stop(machine_, thread, *status);
    if (machine_.may_stall && stop == StopKind::signal && WSTOPSIG(*status) == SIGTRAP) {
      const Stalls::Trap trap = stalls_.take_trap(machine_, thread);
      if (trap == Stalls::Trap::parked) return false;
      if (trap == Stalls::Trap::passed) continue;
    }
    const auto kept = std::exchange(thread.kept_timeout, std::nullopt);
    if (kept && stop == StopKind::signal) thread.tracee.put(kept->first, kept->second);
    if (machine_.may_stall && *status >> 16 == PTRACE_EVENT_SECCOMP) {
      thread.spinning_since.reset();
      if (stalls_.parks_at_call(machine_, thread, stop == StopKind::quiet_call)) return false;
    }
    if (stop == StopKind::call) {
      count_stop();
      return true;
    } else if (stop == StopKind::signal) {
      count_stop();
      signal = on_signal_stop(machine_, thread, WSTOPSIG(*status));
    }
  }
  return false;
}

bool Scheduler::preempts(Thread& thread, size_t calls_in_turn) {
  if (delay_busy_call(machine_, thread) || nap_in_query_loop(machine_, thread)) return true;
  if (machine_.has_ended() || calls_in_turn >= kLongestTurn) return true;
  // A fault or the end of the run could cut the report short.
  if (machine_.process_of(thread).sanitizer_output.is_in_report()) return false;
  // The length of a search through the host's PATH must not change the schedule.
  if (machine_.has_missed_path && !machine_.has(quirk::startup_is_visible)) return false;
  if (stalls_.switches() != nullptr && stalls_.switches()->forbids_preemption(thread)) return false;
  if (!order_ || machine_.threads.size() == 1 || order_->next() % 8 != 0) return false;
  if (order_->next() % 4 == 0) delay_thread(machine_, thread, order_->next());
  return true;
}

void Scheduler::count_stop() {
  if (++stops_ <= machine_.limits.calls_per_step) return;
  watchdog_.end_as_busy(&Limits::calls_per_step,
                        "made " + std::to_string(machine_.limits.calls_per_step) + " system calls");
}

void Scheduler::forget_the_dead() {
  std::erase_if(machine_.threads, [](const auto& entry) { return entry.second.gone; });
  std::erase_if(machine_.processes,
                [](const auto& entry) { return entry.second.status && entry.second.parent == 0; });
}

}  // namespace ordain::runner
