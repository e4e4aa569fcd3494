#include "tools/programs/clusters/builds/file_tracer.h"

#if defined(__linux__) && (defined(__x86_64__) || defined(__aarch64__))

#include <fcntl.h>
#include <linux/audit.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <sched.h>
#include <sys/prctl.h>
#include <sys/ptrace.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/uio.h>
#include <sys/wait.h>
#include <sys/xattr.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <climits>
#include <csignal>
#include <cstddef>
#include <cstring>
#include <filesystem>
#include <fstream>
#include <map>

#include "sim/base/strings.h"
#include "sim/core/node_error.h"
#include "tools/programs/runner/supervision/user_scope.h"
#include "tools/programs/runner/tracee.h"

namespace ordain::clusters {
namespace {

// Older system headers, such as conda's, lack these. The numbers hold on both processors.
constexpr long kGetSyscallInfo = 0x420E, kIoUringSetup = 425, kClone3 = 435, kOpenat2 = 437,
               kFaccessat2 = 439;
#if defined(__x86_64__)
constexpr uint32_t kOwnArchitecture = AUDIT_ARCH_X86_64;
constexpr long kStatx = 332;
#else
constexpr uint32_t kOwnArchitecture = AUDIT_ARCH_AARCH64;
constexpr long kStatx = 291;
#endif

// The kernel's struct ptrace_syscall_info.
struct SyscallInfo {
  static constexpr uint8_t kEntry = 1, kExit = 2;

  uint8_t stop = 0;
  uint32_t architecture = 0;
  uint64_t instruction = 0, stack = 0;
  int64_t number = 0;  // at the exit of a call: its result
  std::array<uint64_t, 6> arguments{};
};

class TracedProcesses {
 public:
  explicit TracedProcesses(pid_t first) : log_(output_file_of(first)) {}

  std::shared_ptr<TracedProcess> of_thread(pid_t thread) {
    if (auto known = find(thread)) return known;
    pid_t leader = 0, parent = 0;
    std::ifstream status("/proc/" + std::to_string(thread) + "/status");
    for (std::string word; parent == 0 && status >> word;) {
      if (word == "Tgid:") status >> leader;
      if (word == "PPid:") status >> parent;
    }
    auto process = find(leader);
    if (!process) process = std::make_shared<TracedProcess>(TracedProcess{find(parent)});
    return by_thread_[thread] = process;
  }

  void end_thread(pid_t thread) { by_thread_.erase(thread); }

  bool has_own_output_file(pid_t thread) const {
    const auto file = output_file_of(thread);
    return file && file != log_;
  }

 private:
  using Identity = std::optional<std::pair<dev_t, ino_t>>;

  static Identity output_file_of(pid_t thread) {
    struct stat status {};
    stat(("/proc/" + std::to_string(thread) + "/fd/1").c_str(), &status);
    if (!S_ISREG(status.st_mode) || status.st_nlink == 0) return std::nullopt;
    return std::pair(status.st_dev, status.st_ino);
  }

  std::shared_ptr<TracedProcess> find(pid_t thread) const {
    const auto found = by_thread_.find(thread);
    return found == by_thread_.end() ? nullptr : found->second;
  }

  Identity log_;
  std::map<pid_t, std::shared_ptr<TracedProcess>> by_thread_;
};

// A system call at whose entry a thread has stopped.
class TracedCall {
 public:
  TracedCall(pid_t thread, const SyscallInfo& info, TracedProcesses& processes,
             const FileObserver& observer)
      : thread_(thread),
        info_(info),
        processes_(processes),
        process_(processes.of_thread(thread)),
        observer_(observer) {}

  // Returns false if the tracing must end.
  bool report() {
    switch (info_.number) {
#if defined(__x86_64__)
      case SYS_open:
        return open_file(path(0), info_.arguments[1]);
      case SYS_creat:
        return use(path(0), FileUse::write);
      case SYS_stat:
      case SYS_lstat:
      case SYS_access:
      case SYS_readlink:
        return use(path(0), FileUse::lookup);
      case SYS_unlink:
      case SYS_rmdir:
      case SYS_chmod:
        return alter(path(0));
      case SYS_rename:
        return alter(path(0)) && give_name(path(0), path(1));
      case SYS_link:
        return give_name(path(0), path(1));
      case SYS_symlink:
#endif
      case SYS_symlinkat:
        return use(path(0), FileUse::lookup);
      case SYS_openat:
        return open_file(path_at(0), info_.arguments[2]);
      case kOpenat2:
        return open_file(path_at(0), first_word(info_.arguments[2]));
      case SYS_newfstatat:
      case kStatx:
      case SYS_faccessat:
      case kFaccessat2:
      case SYS_readlinkat:
        return use(path_at(0), FileUse::lookup);
      case SYS_chdir:
        return enter(path(0));
      case SYS_truncate:
        return alter(path(0));
      case SYS_unlinkat:
      case SYS_fchmodat:
        return alter(path_at(0));
      case SYS_renameat:
      case SYS_renameat2:
        return alter(path_at(0)) && give_name(path_at(0), path_at(2));
      case SYS_linkat:
        return give_name(path_at(0), path_at(2));
      case SYS_execve:
        return execute(path(0));
      case SYS_clone:  // LeakSanitizer starts its own tracer with this flag
        return (info_.arguments[0] & CLONE_UNTRACED) == 0;
      case kClone3:
        return (first_word(info_.arguments[0]) & CLONE_UNTRACED) == 0;
      case SYS_connect:
        return connects_to_no_source();
      case SYS_execveat:
      case SYS_chroot:
      case SYS_pivot_root:
      case SYS_setns:
      case SYS_ptrace:
      case kIoUringSetup:
        return false;
      default:
        return true;
    }
  }

 private:
  // The result is shorter if the memory ends.
  std::string memory(uint64_t address, size_t size) {
    std::string out(size, '\0');
    const iovec local{out.data(), size};
    const iovec remote{reinterpret_cast<void*>(address),
                       size};  // NOLINT(performance-no-int-to-ptr)
    const ssize_t count = process_vm_readv(thread_, &local, 1, &remote, 1, 0);
    if (count < 0 && errno != EFAULT && errno != ESRCH) is_readable_ = false;
    out.resize(std::max<ssize_t>(count, 0));
    return out;
  }

  uint64_t first_word(uint64_t address) {
    uint64_t out = 0;
    memory(address, sizeof out).copy(reinterpret_cast<char*>(&out), sizeof out);
    return out;
  }

  // Returns "" if the call names no file.
  std::string path(size_t argument, int folder = AT_FDCWD) {
    std::string name = memory(info_.arguments[argument], PATH_MAX);
    name.resize(std::strlen(name.c_str()));
    if (name.empty() || name.front() == '/') return name;
    const std::string link = folder == AT_FDCWD ? "/cwd" : "/fd/" + std::to_string(folder);
    std::error_code error;
    const auto base =
        std::filesystem::read_symlink("/proc/" + std::to_string(thread_) + link, error);
    if (error && folder == AT_FDCWD) is_readable_ = false;
    return error ? "" : (base / name).string();
  }
  std::string path_at(size_t argument) {
    return path(argument + 1, int(info_.arguments[argument]));
  }

  bool use(const std::string& file, FileUse how, bool is_database = false) const {
    if (file.empty()) return is_readable_;
    if (!process_->has_written && how != FileUse::lookup) {
      std::error_code ignored;
      process_->has_written = how == FileUse::read ? processes_.has_own_output_file(thread_)
                                                   : !std::filesystem::is_other(file, ignored);
    }
    observer_(file, how, is_database ? nullptr : process_);
    return is_readable_;
  }

  bool alter(const std::string& file) const {
    if (access(file.c_str(), F_OK) == 0) observer_(file, FileUse::alter, process_);
    return is_readable_;
  }

  bool enter(const std::string& folder) const {
    if (!folder.empty()) observer_(folder, FileUse::enter, process_);
    return is_readable_;
  }

  bool open_file(const std::string& file, uint64_t flags) const {
    const bool is_new = (flags & O_CREAT) != 0 && access(file.c_str(), F_OK) != 0;
    if (is_new || (flags & O_TRUNC) != 0) return use(file, FileUse::write);
    if ((flags & O_ACCMODE) == O_WRONLY) return use(file, FileUse::update);
    return use(file, (flags & O_PATH) != 0 ? FileUse::lookup : FileUse::read,
               (flags & O_ACCMODE) == O_RDWR);
  }

  // Moving a symbolic link neither reads nor writes its target.
  bool give_name(const std::string& from, const std::string& to) const {
    std::error_code ignored;
    if (std::filesystem::is_symlink(from, ignored)) return use(from, FileUse::lookup);
    return use(from, FileUse::read) && use(to, FileUse::write);
  }

  // A traced program would not get the privileges of its file.
  bool execute(const std::string& file) const {
    struct stat status {};
    stat(file.c_str(), &status);
    return (status.st_mode & (S_ISUID | S_ISGID)) == 0 &&
           getxattr(file.c_str(), "security.capability", nullptr, 0) < 0 &&
           use(file, FileUse::read);
  }

  // The C library asks these services for the names of users and groups.
  bool connects_to_no_source() {
    const std::string address =
        memory(info_.arguments[1], std::min<size_t>(info_.arguments[2], 64));
    const auto is_in = [&](const char* folder) { return address.find(folder) != address.npos; };
    return is_in("/run/nscd/") || is_in("/run/systemd/userdb/") || is_in("/var/lib/sss/");
  }

  pid_t thread_;
  const SyscallInfo& info_;
  const TracedProcesses& processes_;
  std::shared_ptr<TracedProcess> process_;
  const FileObserver& observer_;
  bool is_readable_ = true;
};

long trace_request(long request, pid_t thread, long address, long data) {
  return syscall(SYS_ptrace, request, long{thread}, address, data);
}

struct ThreadEvents {
  std::function<bool(pid_t thread, const SyscallInfo&)> on_call;  // false ends the tracing
  std::function<void(pid_t thread, int status)> on_end;
  bool is_filtered = false;  // by stop_at_calls(); the processes then end with the tracing
};

bool report_call(pid_t thread, const ThreadEvents& events) {
  SyscallInfo info;
  if (trace_request(kGetSyscallInfo, thread, sizeof info, reinterpret_cast<long>(&info)) < 0) {
    return errno == ESRCH;
  }
  return info.architecture == kOwnArchitecture && events.on_call(thread, info);
}

// A seccomp filter is faster, but a daemon cannot outlive the tracer under one.
std::optional<int> trace_threads(pid_t child, const std::function<void()>& release,
                                 const ThreadEvents& events) {
  constexpr long kOptions = PTRACE_O_TRACESYSGOOD | PTRACE_O_TRACEFORK | PTRACE_O_TRACEVFORK |
                            PTRACE_O_TRACECLONE | PTRACE_O_TRACEEXEC;
  constexpr int kCallStop = SIGTRAP | 0x80, kGroupStop = 128;
  const long more = events.is_filtered ? PTRACE_O_TRACESECCOMP | PTRACE_O_EXITKILL : 0;
  const bool is_attached = trace_request(PTRACE_SEIZE, child, 0, kOptions | more) == 0 &&
                           trace_request(PTRACE_INTERRUPT, child, 0, 0) == 0;
  release();
  if (!is_attached) return std::nullopt;
  for (;;) {
    int status = 0;
    const pid_t thread = waitpid(-1, &status, __WALL | __WNOTHREAD);
    if (thread < 0 && errno != EINTR) return std::nullopt;
    if (thread > 0 && !WIFSTOPPED(status)) events.on_end(thread, status);
    if (thread == child && !WIFSTOPPED(status)) return status;
    if (thread < 0 || !WIFSTOPPED(status)) continue;
    const int signal = WSTOPSIG(status), event = status >> 16;
    const bool is_selected = event == PTRACE_EVENT_SECCOMP;
    if ((signal == kCallStop || is_selected) && !report_call(thread, events)) return std::nullopt;
    const bool stays_stopped = event == kGroupStop && signal != SIGTRAP;
    const auto resume = events.is_filtered && !is_selected ? PTRACE_CONT : PTRACE_SYSCALL;
    trace_request(stays_stopped ? PTRACE_LISTEN : resume, thread, 0,
                  signal == kCallStop || event != 0 ? 0 : signal);
  }
}

// Other calls return EAGAIN and ENOMEM in their normal use.
bool is_shortage(int64_t call, int64_t result) {
  bool starts_thread = call == SYS_clone || call == kClone3;
#if defined(SYS_vfork)
  starts_thread |= call == SYS_vfork || call == SYS_fork;
#endif
  switch (result) {
    case -EAGAIN:
      return starts_thread;
    case -ENOMEM:
      return starts_thread || call == SYS_mmap || call == SYS_mprotect || call == SYS_execve;
    case -ENOSPC:
    case -EDQUOT:
    case -EFBIG:
    case -EMFILE:
    case -ENFILE:
    case -EIO:
      return true;
    default:
      return false;
  }
}

// Devices and the process's own entries in /proc are visible, but open no way to other files.
bool is_hidden_from(pid_t thread, const runner::Isolation& isolation, std::filesystem::path path) {
  const std::string folder = path.parent_path();
  if (is_listed(folder, {"/dev", "/proc", "/proc/self"})) return false;
  if (is_listed(folder, {"/dev/fd", "/proc/self/fd"}))
    path = runner::link_target(runner::proc_entry(thread, "fd/" + path.filename().string()));
  return path.is_absolute() && runner::is_hidden(isolation, path);
}

void refuse_call(pid_t thread) {
  runner::Registers registers;
  try {
    registers.load(thread);
    registers.skip_call(-ENOENT);
    registers.store(thread);
  } catch (const RunAborted&) {
    kill(thread, SIGKILL);  // it is usually dead already
  }
}

}  // namespace

std::optional<int> trace_files(pid_t child, const std::function<void()>& release,
                               const FileObserver& observer) {
  TracedProcesses processes(child);
  ThreadEvents events;
  events.on_call = [&](pid_t thread, const SyscallInfo& info) {
    return info.stop != SyscallInfo::kEntry ||
           TracedCall(thread, info, processes, observer).report();
  };
  events.on_end = [&](pid_t thread, int) { processes.end_thread(thread); };
  return trace_threads(child, release, events);
}

std::optional<int> trace_confined(pid_t child, const std::function<void()>& release,
                                  const runner::Isolation& isolation, std::string& shortage) {
  TracedProcesses processes(child);
  std::map<pid_t, int64_t> calls;  // the latest one of each thread
  bool has_started = false;
  ThreadEvents events;
  events.is_filtered = true;
  events.on_call = [&](pid_t thread, const SyscallInfo& info) {
    if (info.stop != SyscallInfo::kExit) {
      calls[thread] = info.number;
      bool is_hidden = false;
      const FileObserver check = [&](const std::string& path, FileUse, const FileUser&) {
        is_hidden = is_hidden || is_hidden_from(thread, isolation, path);
      };
      if (has_started && (!TracedCall(thread, info, processes, check).report() || is_hidden))
        refuse_call(thread);
      has_started |= info.number == SYS_execve;
    } else if (shortage.empty() && is_shortage(calls[thread], info.number)) {
      shortage = std::strerror(static_cast<int>(-info.number));
    }
    return true;
  };
  events.on_end = [&](pid_t /*thread*/, int status) {
    const int signal = WIFSIGNALED(status) ? WTERMSIG(status) : 0;
    if (shortage.empty() && (signal == SIGKILL || signal == SIGXCPU)) {
      shortage = "a process was killed, as at a limit of memory or time";
    }
  };
  std::optional<runner::UserScope> as_user;  // to read the processes' memory
  const auto begin = [&] {
    as_user.emplace(isolation.user);
    release();
  };
  return trace_threads(child, begin, events);
}

void make_children_traceable() { prctl(PR_SET_DUMPABLE, 1); }

// Most calls of a Go build are among those that pass, which name no file and report no shortage.
bool stop_at_calls() {
  constexpr uint16_t kLoad = BPF_LD | BPF_W | BPF_ABS, kEquals = BPF_JMP | BPF_JEQ | BPF_K;
  constexpr std::array kPassing{SYS_futex,     SYS_nanosleep,    SYS_sched_yield, SYS_epoll_pwait,
                                SYS_epoll_ctl, SYS_rt_sigreturn, SYS_tgkill,      SYS_getpid,
                                SYS_fcntl,     SYS_lseek,        SYS_close,       SYS_exit_group};
  std::array<sock_filter, kPassing.size() + 5> code{
      {{kLoad, 0, 0, offsetof(seccomp_data, arch)},
       {kEquals, 0, kPassing.size() + 1, kOwnArchitecture},
       {kLoad, 0, 0, offsetof(seccomp_data, nr)}}};
  for (size_t i = 0; i < kPassing.size(); ++i)
    code[3 + i] = {kEquals, uint8_t(kPassing.size() - i), 0, uint32_t(kPassing[i])};
  code[code.size() - 2] = {BPF_RET | BPF_K, 0, 0, SECCOMP_RET_TRACE};
  code.back() = {BPF_RET | BPF_K, 0, 0, SECCOMP_RET_ALLOW};
  const sock_fprog filter{code.size(), code.data()};
  return prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) == 0 &&
         prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &filter) == 0;
}

}  // namespace ordain::clusters

#else

std::optional<int> ordain::clusters::trace_files(pid_t /*child*/,
                                                 const std::function<void()>& release,
                                                 const FileObserver& /*observer*/) {
  release();
  return std::nullopt;
}

// The runner is unavailable here, so nothing calls these.
std::optional<int> ordain::clusters::trace_confined(pid_t /*child*/,
                                                    const std::function<void()>& /*release*/,
                                                    const runner::Isolation& /*isolation*/,
                                                    std::string& /*shortage*/) {
  return std::nullopt;
}

void ordain::clusters::make_children_traceable() {}
bool ordain::clusters::stop_at_calls() { return false; }

#endif
