#include <ordain/api.h>

#include <utility>

#include "tools/files/path_claims.h"
#include "tools/programs/clusters/binding.h"
#include "tools/programs/harness_steps.h"

namespace ordain::api {

PreparedTest prepare_cluster_test(const ClusterTest& cluster, const TestSetup& setup) {
  const PathClaimScope claims;
  programs::BoundCluster bound =
      clusters::bind_cluster(cluster.file, cluster.variables, {}, setup.control.warn);
  const programs::TestFlags flags = programs::flags_of_cluster_file();
  return programs::prepare_test(std::move(bound.protocol), {flags, {}, bound.defaults}, setup);
}

}  // namespace ordain::api
