// The "build" of a cluster file.
#pragma once

#include "tools/files/saved_program.h"
#include "tools/programs/clusters/cluster_file.h"

namespace ordain::clusters {

// Runs the command in the folder of its last run, because only the command knows all that it reads.
// Sets the file's build folder to a copy of the results, which no other build changes while `file`
// exists. Only `saved` can select the results of an earlier build instead. Throws InputError with
// the end of the command's output if it fails.
void build_natively(ClusterFile& file, const SavedProgram& saved);

}  // namespace ordain::clusters
