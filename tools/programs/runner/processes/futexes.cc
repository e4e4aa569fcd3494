#include "tools/programs/runner/processes/futexes.h"

#include <linux/futex.h>

#include <algorithm>

#include "sim/base/quirks/runner.h"
#include "tools/programs/runner/handlers.h"
#include "tools/programs/runner/time/lock_convoys.h"

namespace ordain::runner {
namespace {

std::vector<Wait*> longest_waiting(Machine& machine, int process, uint64_t address, int count,
                                   uint32_t bits) {
  std::vector<Wait*> queue;
  for (auto& [id, thread] : machine.threads) {
    Wait& wait = thread.wait;
    const bool waits_here = wait.what == Wait::For::futex && wait.address == address;
    if (waits_here && thread.process == process && !wait.woken && (wait.bits & bits) != 0) {
      queue.push_back(&wait);
    }
  }
  std::sort(queue.begin(), queue.end(), [](Wait* a, Wait* b) { return a->ticket < b->ticket; });
  queue.resize(std::min<size_t>(queue.size(), std::max(count, 0)));
  return queue;
}

bool futex_holds(const Call& call, uint64_t expected) {
  return call.tracee.get<uint32_t>(call.arguments[0]) == static_cast<uint32_t>(expected);
}

Outcome wait_on_futex(Call& call, int command) {
  const auto [address, operation, expected, timeout, unused, bits] = call.arguments;
  if (call.waited) {
    if (call.waited->woken) return call.answer(0);
    if (call.has_timed_out()) return call.answer(-ETIMEDOUT);
    return timeout == 0 ? call.interrupt() : call.answer(-EINTR);
  }
  if (!futex_holds(call, expected)) return call.answer(-EAGAIN);
  Deadline deadline;
  if (timeout != 0) {
    const int64_t time = call.duration_at(timeout);
    if (time < 0) return call.answer(-EINVAL);
    const MachineClock& clock = call.machine.clock;
    const bool on_wall = (operation & FUTEX_CLOCK_REALTIME) != 0;
    deadline = command == FUTEX_WAIT ? clock.after(time) : clock.when(time, on_wall);
  }
  call.thread.idle_calls = 0;
  call.machine.convoy.last_wake = 0;
  call.thread.futex_stack = call.tracee.registers().stack_pointer();
  return call.park({.what = Wait::For::futex,
                    .deadline = deadline,
                    .address = address,
                    .ticket = ++call.machine.futex_tickets,
                    .bits = command == FUTEX_WAIT ? ~0U : static_cast<uint32_t>(bits),
                    .shared_value = (operation & FUTEX_PRIVATE_FLAG) == 0
                                        ? std::optional<uint32_t>(expected)
                                        : std::nullopt});
}

// Another mapping of the same file has the futex at the same offset in a page. Its waiters are
// recognised by their value having changed.
long wake_in_other_mappings(Machine& machine, uint64_t address) {
  long count = 0;
  for (auto& [id, thread] : machine.threads) {
    Wait& wait = thread.wait;
    if (thread.gone || !wait.shared_value || wait.woken || wait.address == address) continue;
    if ((wait.address - address) % page_size() != 0) continue;
    wait.woken = thread.tracee.get<uint32_t>(wait.address) != *wait.shared_value;
    count += wait.woken ? 1 : 0;
  }
  return count;
}

// A shared futex is found by its address, which suffices for memory that a fork has passed on. If
// another process has private memory there, its thread wakes spuriously, which futexes allow.
Outcome wake_waiters(Call& call, uint32_t bits) {
  const bool is_shared = call.process.shares_memory && (call.integer(1) & FUTEX_PRIVATE_FLAG) == 0;
  const int most = std::max(call.integer(2), 1);
  long count = 0;
  for (const auto& [id, process] : call.machine.processes) {
    if (id != call.process.id && !(is_shared && process.shares_memory)) continue;
    count += wake_futex(call.machine, id, call.arguments[0], most, bits);
  }
  if (is_shared && !call.machine.has(quirk::futexes_by_address))
    count += wake_in_other_mappings(call.machine, call.arguments[0]);
  call.answer(std::min<long>(count, most));
  return gives_way_after_wake(call, count) ? Outcome::suspend : Outcome::resume;
}

Outcome requeue_futex(Call& call) {
  Machine& machine = call.machine;
  const uint64_t from = call.arguments[0];
  long count = wake_futex(machine, call.process.id, from, call.integer(2));
  for (Wait* wait : longest_waiting(machine, call.process.id, from, call.integer(3), ~0U)) {
    wait->address = call.arguments[4];
    wait->ticket = ++machine.futex_tickets;
    ++count;
  }
  return call.answer(count);
}

}  // namespace

long wake_futex(Machine& machine, int process, uint64_t address, int count, uint32_t bits) {
  const std::vector<Wait*> woken = longest_waiting(machine, process, address, count, bits);
  for (Wait* wait : woken) wait->woken = true;
  return static_cast<long>(woken.size());
}

Outcome use_futex(Call& call) {
  switch (const int command = call.integer(1) & FUTEX_CMD_MASK) {
    case FUTEX_WAIT:
    case FUTEX_WAIT_BITSET:
      return wait_on_futex(call, command);
    case FUTEX_WAKE:
    case FUTEX_WAKE_BITSET:
      return wake_waiters(call, command == FUTEX_WAKE ? ~0U : call.arguments[5]);
    case FUTEX_CMP_REQUEUE:
      return futex_holds(call, call.arguments[5]) ? requeue_futex(call) : call.answer(-EAGAIN);
    case FUTEX_REQUEUE:
      return requeue_futex(call);
    default:
      return call.refuse(ENOSYS, "operation " + std::to_string(command),
                         "the runner does not support this operation");
  }
}

}  // namespace ordain::runner
