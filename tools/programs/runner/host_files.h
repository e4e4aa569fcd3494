// The files that describe the simulated machine: /etc/hosts, /proc/meminfo and a few others.
//
// A program finds them by their absolute paths, and reads each from a new file in memory.
#pragma once

#include <sys/stat.h>

#include <optional>
#include <string>

#include "tools/programs/runner/call.h"

namespace ordain::runner {

// Returns the contents of the file, or nothing if the path names no such file.
std::optional<std::string> host_file(const Call& call, const std::string& path);
struct stat host_file_status(size_t size);
Outcome open_host_file(Call& call, const std::string& text, int flags);

}  // namespace ordain::runner
