// The directories of a node's own processes and threads in /proc, with virtual ids.
#pragma once

#include <optional>
#include <string>

#include "tools/programs/runner/files/host_files.h"

namespace ordain::runner {

// A path in /proc/PID or /proc/PID/task/TID.
struct ProcessPath {
  int descriptor() const;  // N for "/fd/N", and otherwise -1

  const Process* process = nullptr;  // null if the node has no such process or thread
  int thread = 0;
  bool is_in_task = false;
  std::string rest{};  // empty, or starts with "/"
};

std::optional<ProcessPath> split_process_path(const Machine& machine, const std::string& path);
// Requires a process. Returns nothing for exe, maps and the links in fd, which are the kernel's.
std::optional<HostFile> process_file(const Machine& machine, const ProcessPath& path);
// Returns the inode under which /proc/net lists the descriptor's socket, or 0.
uint64_t socket_inode(const Machine& machine, const Process& process, int number);
std::vector<int> open_descriptors(const Process& process);

}  // namespace ordain::runner
