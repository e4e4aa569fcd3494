// The properties of a cluster. Its nodes report some of them, by throwing NodeError.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "protocols/cluster/layout.h"
#include "sim/scenario/protocol.h"

namespace ordain::cluster {

// `servers` are the host names of the servers that faults may target.
std::vector<PropertyEntry> cluster_properties(const std::shared_ptr<const Layout>& layout,
                                              const std::vector<std::string>& servers);

}  // namespace ordain::cluster
