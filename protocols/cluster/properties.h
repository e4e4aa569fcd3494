// The properties of a cluster. Its nodes report some of them, by throwing NodeError.
#pragma once

#include <vector>

#include "protocols/cluster/layout.h"
#include "sim/scenario/protocol.h"

namespace ordain::cluster {

std::vector<PropertyEntry> cluster_properties(const HistoryCheck& how);

}  // namespace ordain::cluster
