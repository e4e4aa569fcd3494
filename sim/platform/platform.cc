#include "sim/platform/platform.h"

#include <fcntl.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <chrono>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <map>
#include <sstream>
#include <system_error>
#include <vector>

#if defined(__linux__) && !defined(ORDAIN_POSIX_ONLY)
#define ORDAIN_LINUX
#include <linux/magic.h>
#include <sched.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/vfs.h>
#endif

namespace ordain::platform {
namespace {

namespace fs = std::filesystem;

int checked(int result, const char* what) {
  if (result < 0) throw std::system_error(errno, std::generic_category(), what);
  return result;
}

// The state letters of proc(5) and ps(1).
bool is_asleep(char state) { return state != 'R' && state != 'T' && state != 't'; }

}  // namespace

ssize_t send_quietly(int socket, std::string_view bytes, int flags) {
  return ::send(socket, bytes.data(), bytes.size(), flags | MSG_NOSIGNAL);
}

#ifdef ORDAIN_LINUX

std::array<int, 2> make_pipe() {
  std::array<int, 2> ends{};
  checked(::pipe2(ends.data(), O_CLOEXEC), "cannot make a pipe");
  return ends;
}

std::array<int, 2> make_socket_pair() {
  std::array<int, 2> ends{};
  checked(::socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends.data()),
          "cannot make a socket");
  return ends;
}

int make_anonymous_file() {
  return checked(::memfd_create("ordain", MFD_CLOEXEC), "cannot make a temporary file");
}

bool sync_data(int file) { return ::fdatasync(file) == 0; }

bool is_in_memory(const std::string& path) {
  struct statfs status {};
  if (::statfs(path.c_str(), &status) != 0) return false;
  const auto type = static_cast<uint32_t>(status.f_type);
  return type == TMPFS_MAGIC || type == RAMFS_MAGIC;
}

namespace {

// Returns the folders of this process's control groups and of those above them, in both versions.
std::vector<std::string> cgroup_folders(const std::string& root, const std::string& controller) {
  std::vector<std::string> out;
  std::ifstream groups(root + "/proc/self/cgroup");
  for (std::string line; std::getline(groups, line);) {  // "0::/a/b" or "4:cpu,cpuacct:/a/b"
    const size_t first = line.find(':') + 1, second = line.find(':', first);
    if (second == std::string::npos) continue;
    const std::string names = line.substr(first, second - first);
    if (!names.empty() && ("," + names + ",").find("," + controller + ",") == std::string::npos)
      continue;
    const std::string mount = root + "/sys/fs/cgroup/" + names;
    for (fs::path group = line.substr(second + 1);; group = group.parent_path()) {
      out.push_back(mount + group.string());
      if (!group.has_relative_path()) break;
    }
  }
  return out;
}

}  // namespace

std::optional<uint64_t> memory_limit(const std::string& root) {
  constexpr uint64_t kUnlimited = uint64_t{1} << 62;  // version 1 shows a huge number instead
  uint64_t lowest = kUnlimited;
  for (const std::string& folder : cgroup_folders(root, "memory")) {
    for (const char* file : {"/memory.max", "/memory.limit_in_bytes"}) {
      uint64_t bytes = 0;
      if (std::ifstream(folder + file) >> bytes) lowest = std::min(lowest, bytes);
    }
  }
  return lowest < kUnlimited ? std::optional(lowest) : std::nullopt;
}

unsigned usable_processors(const std::string& root) {
  cpu_set_t allowed{};
  int64_t out = ::sched_getaffinity(0, sizeof allowed, &allowed) == 0 ? CPU_COUNT(&allowed) : 1;
  for (const std::string& folder : cgroup_folders(root, "cpu")) {
    int64_t quota = 0, period = 0;  // no quota is "max" in version 2, and -1 in version 1
    std::ifstream(folder + "/cpu.max") >> quota >> period;
    std::ifstream(folder + "/cpu.cfs_quota_us") >> quota;
    std::ifstream(folder + "/cpu.cfs_period_us") >> period;
    if (quota > 0 && period > 0) out = std::min(out, (quota - 1) / period + 1);
  }
  return static_cast<unsigned>(out);
}

void exit_with_parent() { ::prctl(PR_SET_PDEATHSIG, SIGKILL); }

void remember_program_name(const char*) {}

std::string own_executable() {
  std::error_code unknown;
  return fs::read_symlink(own_executable_to_run(), unknown).string();
}

std::string own_executable_to_run() { return "/proc/self/exe"; }

std::optional<ProcessUsage> process_usage(pid_t process) {
  constexpr int kFieldsBeforeResident = 20;  // after the state
  std::string line;
  std::getline(std::ifstream("/proc/" + std::to_string(process) + "/stat"), line);
  std::istringstream fields(line.substr(line.rfind(')') + 1));  // "7 (name) S ..."
  char state = 0;
  uint64_t pages = 0;
  fields >> state;
  for (int i = 0; i < kFieldsBeforeResident; ++i) fields >> line;
  if (!(fields >> pages)) return std::nullopt;
  return ProcessUsage{pages * static_cast<uint64_t>(::sysconf(_SC_PAGESIZE)), is_asleep(state)};
}

#else

namespace {

std::string executable;
volatile std::sig_atomic_t parent = 0;

int close_on_exec(int file) {
  checked(::fcntl(file, F_SETFD, FD_CLOEXEC), "cannot set up a file");
  return file;
}

void check_parent(int) {
  if (::getppid() != parent) ::_exit(1);
  ::alarm(1);
}

std::optional<ProcessUsage> ask_ps(pid_t process) {
  const std::string command = "ps -o rss= -o state= -p " + std::to_string(process) + " 2>&-";
  std::FILE* output = ::popen(command.c_str(), "r");
  if (output == nullptr) return std::nullopt;
  std::array<char, 64> line{};
  std::istringstream fields(std::fgets(line.data(), line.size(), output) ? line.data() : "");
  ::pclose(output);
  uint64_t kilobytes = 0;
  char state = 0;
  if (!(fields >> kilobytes >> state)) return std::nullopt;
  return ProcessUsage{kilobytes * 1024, is_asleep(state)};
}

}  // namespace

std::array<int, 2> make_pipe() {
  std::array<int, 2> ends{};
  checked(::pipe(ends.data()), "cannot make a pipe");
  return {close_on_exec(ends[0]), close_on_exec(ends[1])};
}

std::array<int, 2> make_socket_pair() {
  std::array<int, 2> ends{};
  checked(::socketpair(AF_UNIX, SOCK_STREAM, 0, ends.data()), "cannot make a socket");
  return {close_on_exec(ends[0]), close_on_exec(ends[1])};
}

int make_anonymous_file() {
  std::string path = (fs::temp_directory_path() / "ordain-XXXXXX").string();
  const int file = checked(::mkstemp(path.data()), "cannot make a temporary file");
  ::unlink(path.c_str());
  return close_on_exec(file);
}

bool sync_data(int file) { return ::fsync(file) == 0; }

bool is_in_memory(const std::string&) { return false; }

std::optional<uint64_t> memory_limit(const std::string&) { return std::nullopt; }

unsigned usable_processors(const std::string&) {
  return static_cast<unsigned>(std::max<int64_t>(::sysconf(_SC_NPROCESSORS_ONLN), 1));
}

void exit_with_parent() {
  parent = ::getppid();
  struct sigaction action {};
  action.sa_handler = check_parent;
  action.sa_flags = SA_RESTART;
  ::sigaction(SIGALRM, &action, nullptr);
  ::alarm(1);
}

void remember_program_name(const char* argv0) {
  const bool is_path = std::string_view(argv0).find('/') != std::string_view::npos;
  const char* search_path = std::getenv("PATH");
  std::istringstream folders(is_path || search_path == nullptr ? "." : search_path);
  for (std::string folder; std::getline(folders, folder, ':');) {
    std::error_code missing;
    const fs::path path = fs::canonical(fs::path(folder) / argv0, missing);
    if (missing || !fs::is_regular_file(path) || ::access(path.c_str(), X_OK) != 0) continue;
    executable = path.string();
    return;
  }
}

std::string own_executable() { return executable; }

std::string own_executable_to_run() { return executable; }

std::optional<ProcessUsage> process_usage(pid_t process) {
  using Clock = std::chrono::steady_clock;
  static std::map<pid_t, std::optional<ProcessUsage> > known;
  static Clock::time_point since;
  if (Clock::now() - since > std::chrono::milliseconds(500)) {
    known.clear();
    since = Clock::now();
  }
  if (!known.contains(process)) known[process] = ask_ps(process);
  return known[process];
}

#endif

}  // namespace ordain::platform
