// Reports the files that a native command and its descendants use, or hides files from them.
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "tools/programs/runner/runner.h"

namespace ordain::clusters {

enum class FileUse : uint8_t {
  lookup,
  update,  // a write that keeps earlier contents, as by `touch` or `>>`
  read,
  write,
  alter,  // removes a name, or changes a file without opening it
  enter   // makes it the working directory
};

// The tracer updates this until the process ends.
struct TracedProcess {
  std::shared_ptr<const TracedProcess> parent;
  bool has_written = false;  // to a file, which may be its redirected output
};
using FileUser = std::shared_ptr<const TracedProcess>;

// Gets an absolute path before the system call takes effect. The file need not exist. `user` is
// null if it opens the file for both reading and writing, as a tool opens its own database.
using FileObserver =
    std::function<void(const std::string& path, FileUse use, const FileUser& user)>;

// Attaches to the child, calls `release`, and returns the child's wait status when it has ended.
//
// Returns nothing as soon as a use could be missed, as after a connection to a build server, or
// tracing would disturb a program, such as a debugger. The child then continues untraced.
//
// The calling thread must end afterwards, which detaches all processes.
std::optional<int> trace_files(pid_t child, const std::function<void()>& release,
                               const FileObserver& observer);

// Like trace_files(), but a call fails if it names a hidden file or could not be followed, and no
// process continues untraced. Before its first execve, the child must become the isolation's
// user and call stop_at_calls().
//
// Sets `shortage` to the first failure that this machine has caused: a system call that lacked
// memory, space or another resource, or a process that was killed.
std::optional<int> trace_confined(pid_t child, const std::function<void()>& release,
                                  const runner::Isolation& isolation, std::string& shortage);

// Call this before the fork. After runner::run_as(), attaching would need CAP_SYS_PTRACE.
void make_children_traceable();
// Does not allocate, and returns false on failure. Without a tracer, the calls fail from then on.
bool stop_at_calls();

}  // namespace ordain::clusters
