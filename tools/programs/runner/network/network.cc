#include "tools/programs/runner/network/network.h"

#include <algorithm>
#include <set>

#include "tools/programs/runner/machine.h"

namespace ordain::runner {

bool Network::reaches(uint32_t address) const {
  return stack.owns(address) ||
         std::any_of(place->hosts.begin(), place->hosts.end(),
                     [&](const HostEntry& host) { return host.address == address; });
}

void close_unused_files(Machine& machine) {
  if (!machine.network) return;
  Network& network = *machine.network;
  std::set<EmulatedId> used;
  for (const auto& [id, process] : machine.processes) {
    if (process.status) continue;
    for (const auto& [number, file] : process.emulated) used.insert(file);
  }
  for (const auto& [inode, file] : network.being_passed) {
    if (!machine.has_ended()) used.insert(file);
  }
  const size_t held = used.size();
  for (const auto& [id, thread] : machine.threads) {
    if (thread.gone) continue;
    for (const WatchedSocket& watched : thread.wait.sockets) used.insert(watched.id);
  }
  network.is_kept_by_wait = used.size() > held;

  for (const auto& [id, socket] : network.sockets) {
    if (!used.contains(id)) network.stack.close(id);
  }
  const auto is_unused = [&](const auto& entry) { return !used.contains(entry.first); };
  std::erase_if(network.sockets, is_unused);
  std::erase_if(network.epolls, is_unused);
  std::erase_if(network.unix_names, [&](const auto& name) { return !used.contains(name.second); });
  for (auto& [id, epoll] : network.epolls) {
    std::erase_if(epoll.interests,
                  [&](const auto& interest) { return !used.contains(interest.first.first); });
  }
}

void note_buffered(Machine& machine, size_t bytes) {
  Network& network = *machine.network;
  const size_t most = machine.limits.memory / 4;
  if ((network.unmeasured_bytes += bytes) < most / 16) return;
  network.unmeasured_bytes = 0;
  if (network.stack.buffered() + machine.streams.packet_bytes_in_step() <= most) return;
  machine.exceed(&Limits::memory, ProgramEnd::too_much_memory,
                 "had more than " + in_mebibytes(most) + " in the buffers of its sockets");
}

}  // namespace ordain::runner
