#include "tools/programs/runner/time/lock_convoys.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "sim/base/quirks/runner.h"
#include "tools/programs/runner/time/busy_time.h"

namespace ordain::runner {
namespace {

constexpr size_t kWakesOfContendedNap = 16, kNapsOfConvoy = 16;
// More yields than these between two naps show that they do not help. Dissolving a convoy of 16
// threads often takes over 8 for each, and giving up lets the convoy form again.
constexpr size_t kMostYieldsPerThread = 32;
// The first is as long as a random delay. Busy time makes each reading of the clock take longer.
constexpr int64_t kYieldPerThread = 3 * kMillisecond, kBusyYield = 200 * kMillisecond;

// Only a long series on one futex is evidence. Handing the interpreter over alternates between two.
void count_wake(LockConvoy& convoy, uint64_t address) {
  const uint64_t last = std::exchange(convoy.last_wake, address);
  if (last == address) {
    ++convoy.repeated_wakes;
  } else if (last != 0 && convoy.repeated_wakes < kWakesOfContendedNap) {
    convoy.repeated_wakes = 0;
  }
}

// The parked thread then runs first, so that it can extend the yields again. Each of the yielding
// threads is to get a turn of the same length.
void extend_yields(Machine& machine, const Thread& parked) {
  std::vector<Wait*> yields;
  for (auto& [id, other] : machine.threads) {
    if (other.process == parked.process && id != parked.id && other.wait.gives_way_since)
      yields.push_back(&other.wait);
  }
  int64_t longest = kYieldPerThread * std::ssize(yields);
  if (is_charged_for_work(machine, parked)) longest = std::max(longest, kBusyYield);
  for (Wait* wait : yields) {
    wait->deadline.at = std::min(parked.wait.deadline.at + 1, *wait->gives_way_since + longest);
    const int64_t now = machine.clock.now;
    machine.delay_time.add(now, std::max<int64_t>(wait->deadline.at - now, 0));
  }
}

}  // namespace

bool has_lock_convoy(const Machine& machine) {
  return machine.convoy.contended_naps >= kNapsOfConvoy;
}

bool gives_way_after_wake(Call& call, long count) {
  Machine& machine = call.machine;
  LockConvoy& convoy = machine.convoy;
  count_wake(convoy, call.arguments[0]);
  if (count == 0 || !has_lock_convoy(machine)) return false;
  if (++convoy.yields > kMostYieldsPerThread * machine.threads.size()) {
    convoy = {};
    return false;
  }
  const int64_t now = machine.clock.now;
  call.park({.deadline = {now + vdso::kLead}, .gives_way_since = now});
  extend_yields(machine, call.thread);
  return true;
}

void note_clock_nap(Machine& machine, const Thread& thread) {
  if (!machine.is_lone_command || machine.has(quirk::lock_convoys_last)) return;
  LockConvoy& convoy = machine.convoy;
  if (std::exchange(convoy.repeated_wakes, 0) >= kWakesOfContendedNap) ++convoy.contended_naps;
  convoy.yields = 0;
  extend_yields(machine, thread);
}

}  // namespace ordain::runner
