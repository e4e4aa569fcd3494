// Records from which file this process read each input, so that a saved run can name the file.
#pragma once

#include <string>

#include "sim/base/bytes.h"

namespace ordain {

// Whether another command could not read the same contents there: a pipe, /dev/stdin, /dev/fd/63.
bool is_transient_path(const std::string& path);

void note_origin(const Bytes& contents, const std::string& path);
// Returns the absolute path of a file with these contents. Returns "" for inline text, for a pipe,
// and for a path that JSON cannot hold.
std::string origin_of(const Bytes& contents);

}  // namespace ordain
