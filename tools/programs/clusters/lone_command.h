// The settings in which a lone command differs from a batch job.
#pragma once

#include "tools/programs/clusters/cluster_file.h"
#include "tools/programs/launcher.h"

namespace ordain::clusters {

void make_lone_command(ClusterFile& file, bool has_time_limit);

// Drops the file's other faults with a warning, because earlier releases accepted them. Those that
// end a process stay, and the test refuses them.
void keep_only_thread_faults(ClusterFile& file);

void adapt_to_lone_command(const ClusterFile& file, const ProgramStart& how,
                           programs::ProgramCommand& command);

}  // namespace ordain::clusters
