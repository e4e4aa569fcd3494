// The partitions that are in force, as people see them: who is on which side, or which
// links are cut where there are no sides (a ring, one direction only).
#pragma once

#include <utility>
#include <vector>

#include "sim/base/json_writer.h"
#include "sim/core/group.h"
#include "sim/net/network.h"

namespace ordain::explorer {

struct CutInForce {
  bool holds = false;  // messages wait until it is released, instead of being lost
  std::vector<std::vector<NodeId>> sides;        // nobody hears anybody of another side
  std::vector<std::pair<NodeId, NodeId>> links;  // from, to; without sides
};

std::vector<CutInForce> cuts_in_force(const Network& links, uint32_t nodes);
// As a list; requires a writer that names nodes as the world does.
void write_cuts(const Network& links, uint32_t nodes, JsonWriter& out);

// Which servers reach each other. Two are linked unless both directions are cut or held.
struct Reach {
  // The connected sets of servers, if there are several. If links between groups keep all servers
  // connected, these are the connected sets within each group that has several.
  std::vector<std::vector<NodeId>> sides;
  std::vector<NodeId> isolated;  // without a link to any other server
};

Reach reach_of(const Network& links, const Groups& groups);
// As an object; requires the same writer.
void write_reach(const Network& links, const Groups& groups, JsonWriter& out);

}  // namespace ordain::explorer
