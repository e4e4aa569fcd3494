#include <ordain/api.h>

#include <utility>

#include "tools/files/path_claims.h"
#include "tools/programs/clusters/binding.h"
#include "tools/programs/harness_steps.h"

namespace ordain::api {

PreparedTest prepare_cluster_test(const ClusterTest& cluster, const TestSetup& setup) {
  const PathClaimScope claims;
  programs::BoundCluster bound = clusters::bind_cluster(cluster.file, cluster.variables);
  programs::TestFlags flags;
  for (std::string* from_file : {&flags.time_limit, &flags.concurrency, &flags.latency,
                                 &flags.latency_dist, &flags.nemesis_interval}) {
    from_file->clear();
  }
  return programs::prepare_test(std::move(bound.protocol), {flags, {}, bound.defaults}, setup);
}

}  // namespace ordain::api
