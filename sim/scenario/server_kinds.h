// The rules for a protocol's kinds of server, and for the nodes that its `build` makes.
#pragma once

#include <string>
#include <vector>

#include "sim/scenario/protocol.h"

namespace ordain {

// Returns why a protocol with the `earlier` kinds cannot have this one too, or "".
std::string mistake_in_kind(const ServerKind& kind, const std::vector<ServerKind>& earlier,
                            bool has_settings_type);

// Gives a user's protocol the sizes and defaults that follow from its kinds. Its `build` then
// enables the plan's mutants, and throws InputError if it makes other nodes than the plan has.
void apply_kinds(Protocol& protocol);

// Returns the protocol's kinds, with their nodes in a cluster of this size.
std::vector<ServerKind> planned_kinds(const Protocol& protocol, uint32_t servers);

// Returns "1 locks and at least 1 shard", or "" without named kinds.
std::string kind_counts(const Protocol& protocol);

}  // namespace ordain
