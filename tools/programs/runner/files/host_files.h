// The files that describe the simulated machine: /etc/hosts and its relatives, /proc and /sys.
//
// A program reads each from a new file in memory. For a directory, that file is empty and has the
// directory's path as its name.
#pragma once

#include <sys/stat.h>

#include <optional>
#include <string>

#include "tools/programs/runner/call.h"

namespace ordain::runner {

struct Place;

struct HostFile {
  std::string text{};  // its contents, a link's target, or a directory's names, one on each line
  mode_t type = S_IFREG;
};

// Returns nothing if the canonical path names no such file. process_files.h has /proc/PID.
std::optional<HostFile> host_file(const Call& call, const std::string& path);
// Returns the files of quirk::few_host_files, which servers find only by these exact paths.
std::optional<std::string> basic_host_file(const Call& call, const std::string& path);
struct stat host_file_status(size_t size, mode_t type = S_IFREG);
Outcome open_host_file(Call& call, const Place& place, int flags);
// Returns the path of the directory for which an open file stands, given its link in /proc.
std::optional<std::string> simulated_directory(const std::string& target);

// These two name up to four processors, as the files in /proc do: "0-3" and "f".
std::string processor_list(int processors);
std::string processor_mask(int processors);

}  // namespace ordain::runner
