// Decides which servers count as partitioned, for the terminal's chart.
#pragma once

#include <vector>

#include "sim/core/group.h"
#include "sim/net/cuts.h"

namespace ordain {

// Returns the servers that reach no majority of their group, or none of the whole cluster. A server
// reaches itself, and each server to which no partition cuts either direction of the link. Holds
// do not count. The servers that are `down` are unreachable, unless no majority is up. The result
// is in ascending order.
std::vector<NodeId> partitioned_servers(const Cuts& cuts, const Groups& groups,
                                        const NodeSet& down);

}  // namespace ordain
