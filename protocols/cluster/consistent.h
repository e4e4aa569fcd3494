// The property `consistent`. A model or the user's command checks the history; without either, the
// property requires that an assertion or an invariant was checked.
#pragma once

#include <memory>

#include "protocols/cluster/layout.h"
#include "sim/scenario/protocol.h"

namespace ordain::cluster {

PropertyEntry consistent_property(const std::shared_ptr<const Layout>& layout);

}  // namespace ordain::cluster
