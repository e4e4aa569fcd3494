// The operating system calls that differ between Linux and other POSIX systems. Each has a POSIX
// fallback, which the CMake option ORDAIN_POSIX_ONLY selects on Linux, too.
#pragma once

#include <sys/types.h>

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace ordain::platform {

// These return descriptors that are closed on exec, and throw std::system_error.
std::array<int, 2> make_pipe();
std::array<int, 2> make_socket_pair();
int make_anonymous_file();

// Sends without raising SIGPIPE; returns what send(2) does. `socket` is of make_socket_pair().
ssize_t send_quietly(int socket, std::string_view bytes, int flags = 0);

// Makes a file's data durable; returns false and sets errno if it cannot.
bool sync_data(int file);

// Whether the path is on a file system in memory, such as tmpfs. The fallback says no.
bool is_in_memory(const std::string& path);

// Returns the lowest memory limit, in bytes, of this process's control group and of those above
// it; nothing if there is none, and in the fallback. Tests give another `root` for /proc and /sys.
std::optional<uint64_t> memory_limit(const std::string& root = "");

// Returns the number of processors that this process may use, within its affinity mask and the
// quotas of its control groups. The fallback counts those that are online.
unsigned usable_processors(const std::string& root = "");

// Ends this process soon after its parent has ended. The fallback uses SIGALRM.
void exit_with_parent();

// The fallback of own_executable() needs argv[0], before the working folder changes.
void remember_program_name(const char* argv0);
// The absolute path of this program; empty if it is not known.
std::string own_executable();
// A path that starts this program again; on Linux also after its file has been replaced.
std::string own_executable_to_run();

struct ProcessUsage {
  uint64_t resident_bytes = 0;
  bool asleep = false;  // blocked: neither runnable nor stopped by a signal or a debugger
};
// Nothing if it is not known. The fallback asks ps(1), at most twice a second for each process.
std::optional<ProcessUsage> process_usage(pid_t process);

}  // namespace ordain::platform
