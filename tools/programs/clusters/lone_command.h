// The settings in which a lone command differs from a batch job.
#pragma once

#include "tools/programs/clusters/cluster_file.h"
#include "tools/programs/launcher.h"

namespace ordain::clusters {

void make_lone_command(ClusterFile& file, bool has_time_limit);

// Throws InputError if the file lists another fault. Reading it does not, so its repros replay.
void require_thread_faults(const ClusterFile& file);

// Makes `cargo test` compile once, outside the simulation, unless the file has its own build.
void add_build_of_cargo_test(ClusterFile& file);

void adapt_to_lone_command(const ClusterFile& file, const ProgramStart& how,
                           programs::ProgramCommand& command);

}  // namespace ordain::clusters
