#include "tools/programs/runner/supervision/probe.h"

#include <linux/filter.h>
#include <linux/seccomp.h>
#include <sys/personality.h>
#include <sys/prctl.h>
#include <sys/ptrace.h>
#include <sys/resource.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <cstring>

#include "tools/programs/runner/os.h"
#include "tools/programs/runner/tracee.h"

namespace ordain::runner {
namespace {

constexpr char kContainerAdvice[] =
    "In a container, use Docker's default profile, or start it with `--cap-add=SYS_PTRACE "
    "--security-opt seccomp=unconfined`";

std::string forbidden(const std::string& feature, int error) {
  if (error == ENOSYS) {
    return "this kernel lacks " + feature + ". Use Linux 5.9 or later, without emulation or gVisor";
  }
  return feature + " is not permitted here (" + std::strerror(error) + "). " + kContainerAdvice;
}

// The child's report on the features that a process uses on itself.
struct ChildReport {
  const char* feature = nullptr;  // the first that has failed
  int error = 0;
};

[[noreturn]] void probe_in_child(int report_to) {
  sock_filter allow{BPF_RET | BPF_K, 0, 0, SECCOMP_RET_ALLOW};
  const sock_fprog filter{1, &allow};
  ChildReport report;
  const auto attempt = [&](const char* feature, long result) {
    if (result < 0 && report.feature == nullptr) report = {feature, errno};
  };
  prctl(PR_SET_PDEATHSIG, SIGKILL);
  attempt("close_range", syscall(SYS_close_range, ~0U, ~0U, 0));
  attempt("seccomp", prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0));
  attempt("seccomp", syscall(SYS_seccomp, SECCOMP_SET_MODE_FILTER, 0, &filter));
  attempt("trapping the cycle counter", processor::set_inherited_traps());
  syscall(SYS_write, report_to, &report, sizeof report);
  for (;;) syscall(SYS_ppoll, nullptr, 0, nullptr, nullptr, 0);
}

std::string probe_child(pid_t child, const Pipe& pipe) {
  ChildReport report;
  if (TEMP_FAILURE_RETRY(read(pipe.reader.get(), &report, sizeof report)) != sizeof report) {
    return std::string("a security policy has killed the runner's test process. ") +
           kContainerAdvice;
  }
  if (ptrace(PTRACE_SEIZE, child, 0, PTRACE_O_EXITKILL) != 0) {
    const std::string reason = forbidden("ptrace", errno);
    return reason +
           ". Elsewhere, run `sysctl kernel.yama.ptrace_scope=1`, and do not run Ordain under "
           "`strace -f`";
  }
  const Descriptor handle(syscall(SYS_pidfd_open, child, 0));
  if (!handle) return forbidden("pidfd_open", errno);
  if (!can_move_heap() && !can_disable_randomisation()) return forbidden("personality", EPERM);
  char byte = 0;
  if (!Tracee(child).read(reinterpret_cast<uint64_t>(kContainerAdvice), &byte, 1)) {
    return forbidden("process_vm_readv", errno);
  }
  if (report.feature != nullptr) return forbidden(report.feature, report.error);
  if (link_target("/proc/self") != std::to_string(getpid())) {
    return "/proc is missing or belongs to another PID namespace. Mount it again";
  }
  return "";
}

}  // namespace

std::string probe_kernel() {
  Pipe pipe = Pipe::open();
  const auto child = static_cast<pid_t>(checked(fork(), "start a process"));
  if (child == 0) probe_in_child(pipe.writer.get());
  pipe.writer = {};
  std::string reason = probe_child(child, pipe);
  kill(child, SIGKILL);
  Tracee(child).reap();
  return reason;
}

bool has_pidfd_getfd() {
  static const bool has = syscall(SYS_pidfd_getfd, -1, 0, 0) < 0 && errno == EBADF;
  return has;
}

bool can_disable_randomisation() {
  const int before = personality(ADDR_NO_RANDOMIZE | STICKY_TIMEOUTS);
  if (before >= 0) personality(before);
  return before >= 0;
}

bool can_move_heap() {
  unsigned size = 0;
  return syscall(SYS_prctl, PR_SET_MM, PR_SET_MM_MAP_SIZE, &size, 0L, 0L) == 0;
}

void allow_many_descriptors() {
  rlimit limit{};
  if (getrlimit(RLIMIT_NOFILE, &limit) != 0) return;
  limit.rlim_cur = std::max(limit.rlim_cur, std::min<rlim_t>(limit.rlim_max, 65536));
  setrlimit(RLIMIT_NOFILE, &limit);
}

}  // namespace ordain::runner
