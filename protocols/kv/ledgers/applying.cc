#include "protocols/kv/ledgers/applying.h"

#include <iterator>
#include <utility>

namespace ordain::kv {

std::optional<uint64_t> OneEffect::applied(uint64_t index, NodeId client, uint64_t sequence) {
  if (sequence == 0) return {};
  if (index >= executed.size()) executed.resize(index + 1);
  const std::pair command{client, sequence};
  if (std::exchange(executed[index], command) == command) return {};  // by another replica
  // A client's commands take effect nearly in order: a new one belongs near the end.
  auto& its = effects[client];
  auto at = its.end();
  while (at != its.begin() && std::prev(at)->first >= sequence) --at;
  if (at == its.end() || at->first != sequence) at = its.insert(at, {sequence, index});
  return at->second == index ? std::nullopt : std::optional(at->second);
}

std::string command_name(NodeId client, uint64_t sequence, uint32_t servers) {
  return "command " + std::to_string(sequence) + " from c" +
         std::to_string(client.value - servers + 1);
}

}  // namespace ordain::kv
