// Nodes that go, and others that take over their names: what the story says about them follows.
#pragma once

#include <cstdint>
#include <vector>

#include "sim/core/group.h"
#include "sim/scenario/value.h"

namespace ordain::shrinking {

// The numbers of the servers ('n') or clients ('c'), those that the story names most first; among
// equals in their order. `first` is the lowest number of the kind.
std::vector<uint64_t> by_mentions(const Value& tree, char kind, uint64_t count, uint64_t first = 1);

// Returns the servers in that order, but after those of kinds with a fixed count. If one of these
// went, its name would go to a server of another kind.
std::vector<uint64_t> servers_to_keep(const Value& tree, const Groups& nodes, uint64_t first = 1);

// Of `count` nodes of the kind those in `kept` stay and get the first names, in their order. What
// was only about others goes with them: faults, settings of their clocks, overrides.
Value with_nodes(Value tree, char kind, uint64_t count, std::vector<uint64_t> kept,
                 uint64_t first = 1);

}  // namespace ordain::shrinking
