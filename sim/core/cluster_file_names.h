// Tells the servers of a cluster file from other servers that have names of their own.
#pragma once

#include "sim/core/group.h"

namespace ordain {

// A scenario's "node_names" also fill NodeNaming::servers, but clear from_zero.
inline bool runs_cluster_file(const Groups& groups) {
  return has_real_servers(groups) && groups[0].naming.from_zero;
}

}  // namespace ordain
