// The property `recovers`, which applies the rules of availability.h. It holds back the final
// reads, and then has the clients repeat their probes, until nothing that must work still fails.
#pragma once

#include <memory>

#include "protocols/cluster/layout.h"
#include "sim/scenario/protocol.h"

namespace ordain::cluster {

PropertyEntry recovers_property(const std::shared_ptr<const Layout>& layout);

}  // namespace ordain::cluster
