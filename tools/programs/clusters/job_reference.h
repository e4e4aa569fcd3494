// Runs a batch job without faults, to learn the result that all other runs must have. Saved runs do
// not contain that result, so they stay small, and still apply after a fix has changed the output.
#pragma once

#include "protocols/cluster/job_result.h"
#include "tools/programs/clusters/cluster_file.h"

namespace ordain::clusters {

// Throws as api::run() does.
cluster::JobReference find_job_reference(const ClusterFile& file, const cluster::Layout& layout);

}  // namespace ordain::clusters
