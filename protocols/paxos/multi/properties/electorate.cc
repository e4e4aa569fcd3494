#include "protocols/paxos/multi/properties/electorate.h"

#include <algorithm>

namespace ordain::multi_paxos {

bool Electorate::can_decide(const std::vector<NodeId>& servers) const {
  NodeBits voters, present;
  uint64_t executed = 0;
  for (NodeId server : servers) {
    if (server.value >= setting_.servers) continue;  // a client
    present.add(server);
    if (!lost_.has(server) && !may_be_empty_.has(server)) voters.add(server);
    if (server.value < executed_.values().size())
      executed = std::max(executed, executed_.values()[server.value]);
  }
  if (present.count() == setting_.servers) return true;
  // A request that has timed out may still take effect, and no fact names its members before that.
  if (configurations_.count() <= setting_.requested_changes) return false;
  for (size_t i = configurations_.in_force(executed + 1); i < configurations_.count(); ++i) {
    if (!has_majority(voters, configurations_.members(i))) return false;
  }
  for (size_t number = configurations_.count(); number <= setting_.changes.size(); ++number) {
    if (!has_majority(voters, setting_.changes[number - 1])) return false;
  }
  return true;
}

}  // namespace ordain::multi_paxos
