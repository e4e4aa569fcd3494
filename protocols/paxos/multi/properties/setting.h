// What the properties need to know of a cluster.
#pragma once

#include <cstdint>
#include <vector>

#include "sim/base/node_bits.h"
#include "sim/base/rule_versions.h"

namespace ordain::multi_paxos {

struct Setting {
  uint32_t servers = 0;
  uint64_t alpha = 0;              // slots from a configuration's decision to its coming into force
  NodeBits members;                // of the first configuration
  std::vector<NodeBits> changes;   // members of those that are scheduled, in their order
  uint32_t nodes = ~uint32_t{0};   // its servers and clients; any other calls from another group
  uint64_t requested_changes = 0;  // the number of a story's joins and leaves
  EngineRules rules{};
};

}  // namespace ordain::multi_paxos
