// The files of O_TMPFILE and memfd_create.
//
// Each has a name in the node's /tmp or /dev/shm that listings omit, so the disk and the copies of
// a process treat it like any other file. Once it is closed, the next such file or start removes
// it.
#pragma once

#include <string_view>

#include "sim/core/volatile_paths.h"
#include "tools/programs/runner/call.h"

namespace ordain::runner {

inline bool is_unnamed(std::string_view path) { return path.find(kUnnamedPrefix) != path.npos; }

Outcome create_memory_file(Call& call);  // in names.cc

}  // namespace ordain::runner
