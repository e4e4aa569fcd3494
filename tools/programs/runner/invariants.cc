#include "tools/programs/runner/invariants.h"

#include "sim/core/machine_assert.h"

namespace ordain::runner {
namespace {

void check_process_table(const Machine& machine) {
  for (const auto& [id, process] : machine.processes) {
    MACHINE_ASSERT(process.id == id && machine.first_id <= id && id < machine.next_id);
    if (process.status) continue;
    MACHINE_ASSERT(process.parent == 0 || machine.processes.contains(process.parent));
    const auto first = machine.threads.find(id);
    MACHINE_ASSERT(first != machine.threads.end() && !first->second.gone);
    MACHINE_ASSERT(process.first_thread == &first->second.tracee);
  }
}

void check_waiting_thread(const Machine& machine, const Thread& thread) {
  const auto process = machine.processes.find(thread.process);
  MACHINE_ASSERT(process != machine.processes.end() && !process->second.status);
  const Wait& wait = thread.wait;
  MACHINE_ASSERT(wait.what != Wait::For::ever || thread.id == thread.process);
  MACHINE_ASSERT(wait.ticket <= machine.futex_tickets);
  MACHINE_ASSERT(wait.sync == 0 || machine.pacing.sync_blocks);
  if (machine.has_ended() || process->second.stopped) return;
  // A step ends only when no thread can run, so anything else is a lost wake-up.
  if (wait.sync != 0) return MACHINE_ASSERT(wait.sync > machine.pacing.syncs_done);
  MACHINE_ASSERT(!wait.woken && !wait.has_ready_file);
  MACHINE_ASSERT(wait.deadline.at > machine.clock.now);
}

void check_emulated_files(const Machine& machine) {
  const auto is_open = [&](EmulatedId file) {
    return machine.network &&
           machine.network->sockets.contains(file) != machine.network->epolls.contains(file);
  };
  for (const auto& [id, process] : machine.processes) {
    if (process.status) continue;
    for (const auto& [number, file] : process.emulated)
      MACHINE_ASSERT(number >= 0 && is_open(file));
  }
  for (const auto& [id, thread] : machine.threads) {
    if (thread.gone) continue;
    for (const WatchedSocket& watched : thread.wait.sockets) MACHINE_ASSERT(is_open(watched.id));
  }
  if (!machine.network) return;
  const Network& network = *machine.network;
  for (const auto& [id, socket] : network.sockets) MACHINE_ASSERT(network.stack.is_open(id));
  for (const auto& [id, epoll] : network.epolls) {
    for (const auto& [key, interest] : epoll.interests) MACHINE_ASSERT(is_open(key.first));
  }
}

}  // namespace

void check_invariants(const Machine& machine) {
  check_process_table(machine);
  for (const auto& [id, thread] : machine.threads) {
    MACHINE_ASSERT(thread.id == id && thread.process <= id && id < machine.next_id);
    if (!thread.gone) check_waiting_thread(machine, thread);
  }
  check_emulated_files(machine);
  if (machine.network) machine.network->stack.check_invariants();
}

}  // namespace ordain::runner
