// The modes of a node's files, and the accesses that they refuse.
//
// The real owner always keeps the permission to read and write, so that the runner can copy and
// remove every file, whoever runs it. The runner therefore checks the modes that the program has
// set. Every process counts as the owner, and the host's other files are left to the kernel.
#pragma once

#include <string>

#include "tools/programs/runner/files/paths.h"

namespace ordain::runner {

// Returns whether the mode of an existing file refuses any of R_OK, W_OK and X_OK in `wanted`.
bool mode_refuses(Call& call, const Place& place, int wanted);
// Returns whether the folder of a name refuses to create, remove or rename it.
bool folder_refuses(Call& call, const Place& name);
// Returns whether an existing file refuses open().
bool refuses_open(Call& call, const Place& place, int flags);

}  // namespace ordain::runner
