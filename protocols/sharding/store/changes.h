// How one configuration follows from another.
#pragma once

#include <optional>

#include "protocols/sharding/store/messages.h"

namespace ordain::sharded_store {

// The next one on the way to what the change wants; none: it is so already. Each moves one shard at
// most, so that a merge may take two: first both lie at one group, then they are one.
std::optional<Configuration> next_configuration(const commit::Placement& now, const Change& change);

// Returns the next move or split on the way to a join or a leave, and otherwise the change itself.
Change next_step(const commit::Placement& now, const Change& change, const Config& config);

}  // namespace ordain::sharded_store
