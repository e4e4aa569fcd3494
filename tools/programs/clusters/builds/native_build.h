// The "build" of a cluster file.
#pragma once

#include <cstdint>

#include "tools/files/saved_program.h"
#include "tools/programs/clusters/cluster_file.h"

namespace ordain::clusters {

enum class BuildTool : uint8_t {
  unknown,
  go  // it notices every change itself, and does not use the copy of the project
};

// Runs the command in the folder of its last run, because only the command knows all that it reads.
// Sets the file's build folder to a copy of the results, which no other build changes while `file`
// exists. Only `saved` can select the results of an earlier build instead. Throws InputError with
// the end of the command's output if it fails.
void build_natively(ClusterFile& file, const SavedProgram& saved, BuildTool tool);

}  // namespace ordain::clusters
