// Reads the keys of a cluster file that maintenance faults use (tools/docs/cluster-files.md).
#pragma once

#include "tools/programs/clusters/codecs.h"

namespace ordain::clusters {

// These three do nothing with an absent field. The last two add their names to the file's defaults.
void read_stop_policy(const Raw& field, Role& role, Reading& reading);
// Requires the role's command and `has_faults`.
void read_versions(const Raw& field, Role& role, ClusterFile& file, Reading& reading);
// Requires the file's roles.
void read_admin_tasks(const Raw& field, ClusterFile& file, Reading& reading);

std::vector<cluster::Procedure> procedures_of(const ClusterFile& file);

}  // namespace ordain::clusters
