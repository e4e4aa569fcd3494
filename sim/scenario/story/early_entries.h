// Warns of a story's entries for a server that has not joined yet. A later entry that adds a server
// also keeps it outside the cluster from the start, which the earlier entries do not show.
#pragma once

#include "sim/scenario/protocol.h"

namespace ordain {

// Requires a story that was read without errors, including its rules.
void warn_of_early_entries(const At& events, const StorySpec& story, const Protocol& protocol,
                           const ClusterPlan& plan, Reading& reading);

}  // namespace ordain
