#include "tools/programs/runner/code/python_handovers.h"

#include <linux/futex.h>
#include <sys/syscall.h>

#include <algorithm>

#include "tools/programs/runner/stops.h"

namespace ordain::runner {
namespace {

// A new thread passes about a hundred checks before it reaches the script's own function.
constexpr uint64_t kMostHandovers = 512;
// A step takes about ten calls. Many more show that no other thread wants the lock.
constexpr int kMostCallsOfStep = 32;
// The first expiry has no effect if the lock has changed hands during that wait.
constexpr int kExpiriesOfStep = 2;
// Longer than a nap for reading the clock, and shorter than the delays that a test must survive.
constexpr int64_t kLongestAwaitedNap = kMillisecond;
// A script that sets a longer switch interval relies on not being switched.
constexpr int64_t kLongestInterval = 100 * kMillisecond;

}  // namespace

void PythonHandovers::add_file(size_t file, const std::string& path) {
  if (const std::optional<PythonRuntime> found = python_runtime(path)) runtimes_[file] = *found;
}

bool PythonHandovers::is_python(const Process& process) const {
  return std::any_of(process.code.begin(), process.code.end(), [&](const MappedCode& code) {
    return code.file && runtimes_.contains(*code.file);
  });
}

bool PythonHandovers::is_in_runtime(const Process& process, uint64_t address) const {
  return std::any_of(process.code.begin(), process.code.end(), [&](const MappedCode& code) {
    const auto found = code.file ? runtimes_.find(*code.file) : runtimes_.end();
    if (found == runtimes_.end()) return false;
    const auto [function, distance, size] = found->second;
    return address - (code.address_of(function) + distance) < size;
  });
}

bool PythonHandovers::awaits_lock(Machine& machine, const Thread& thread) const {
  const Wait& wait = thread.wait;
  return wait.what == Wait::For::futex &&
         wait.deadline.at <= machine.clock.now + kLongestInterval &&
         is_in_runtime(machine.process_of(thread), wait.address);
}

// The first chance is 3/4, because a short script's race often begins with its first thread. A
// streak costs thousands of stops, so their number grows only with the cube root of the wake-ups.
void PythonHandovers::maybe_begin_streak(const Thread& thread) {
  if (is_in_streak() || random_.next() % (4 * (1 + streaks_ * streaks_)) >= 3) return;
  ++streaks_;
  process_ = thread.process;
  calls_since_step_ = 0;
  steps_left_ = 1 + random_.next() % kMostHandovers;
}

// The holder wakes the taker, which ends its wait with a wake-up call of its own. Any other call
// that wakes or creates a thread gives the lock a new waiter.
bool PythonHandovers::takes_step(Machine& machine, Thread& thread) {
  if (is_in_streak() && ++calls_since_step_ > kMostCallsOfStep) steps_left_ = 0;
  const long call = thread.last_call;
  if (thread.gone || (call != SYS_futex && call != SYS_clone && call != SYS_clone3)) return false;
  const Process& process = machine.process_of(thread);
  const Registers& registers = thread.tracee.registers();
  if (!is_python(process) || thread.tracee.is_in_call() || registers.result() < 0) return false;
  const bool has_woken = registers.result() > 0;
  if (has_woken) maybe_begin_streak(thread);
  if (!has_streak(thread)) return false;
  const uint64_t address = registers.arguments()[0];
  for (const auto& [id, other] : machine.threads) {
    if (other.process != thread.process || !other.wait.woken || other.wait.address != address ||
        !awaits_lock(machine, other))
      continue;
    taker_ = id;
    return false;
  }
  const bool is_wake = (registers.arguments()[1] & FUTEX_CMD_MASK) == FUTEX_WAKE;
  const bool has_taken_lock = thread.id == taker_ && is_wake;
  if (!(is_in_runtime(process, address) ? has_taken_lock : has_woken)) return false;
  --steps_left_;
  calls_since_step_ = 0;
  expiries_left_ = kExpiriesOfStep;
  stepped_at_ = machine.clock.now;
  report_stop(machine, {Stop::Kind::handover});
  return true;
}

void PythonHandovers::expire_wait(Machine& machine) {
  if (expiries_left_ == 0) return;
  for (auto& [id, thread] : machine.threads) {
    Wait& wait = thread.wait;
    if (wait.woken || wait.deadline.at <= machine.clock.now || !awaits_lock(machine, thread))
      continue;
    --expiries_left_;
    wait.deadline.at = machine.clock.now;
    return;
  }
}

// Each wait for the lock reads the clock, so a waiter soon naps. The streak would end there.
bool PythonHandovers::awaits_napping_thread(Machine& machine,
                                            const std::vector<Thread*>& held) const {
  if (!is_in_streak()) return false;
  for (const auto& [id, other] : machine.threads) {
    const int64_t end = other.wait.deadline.at;
    if (other.gone || !other.wait.has_exhausted_clock || end <= machine.clock.now ||
        end > stepped_at_ + kLongestAwaitedNap)
      continue;
    machine.delay_time.add(machine.clock.now, end - machine.clock.now);
    for (Thread* thread : held) thread->wait.deadline.at = end;
    return true;
  }
  return false;
}

}  // namespace ordain::runner
