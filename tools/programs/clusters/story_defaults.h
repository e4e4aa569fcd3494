// The keys that a story may leave to its cluster file.
#pragma once

#include "tools/programs/prepared_cluster.h"

namespace ordain::clusters {

// Gives a story the size, the network and the settings of its cluster file, unless it has its own.
// Its power losses drop everything that is not synced.
void complete_cluster_story(const programs::ClusterDefaults& file, Value& story);

}  // namespace ordain::clusters
