#include "tools/runner/filter.h"

#include <fcntl.h>
#include <linux/audit.h>
#include <linux/seccomp.h>
#include <sys/ioctl.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/syscall.h>

#include <cerrno>
#include <cstddef>
#include <cstdint>
#include <initializer_list>

namespace ordain::runner {
namespace {

constexpr uint32_t kAllow = SECCOMP_RET_ALLOW, kTrace = SECCOMP_RET_TRACE;
constexpr uint32_t kUndecided = 1;  // leaves the call to later rules
constexpr uint32_t fail_with(uint32_t error) { return SECCOMP_RET_ERRNO | error; }

class FilterBuilder {
 public:
  using Values = std::initializer_list<uint32_t>;

  FilterBuilder() {
    load(offsetof(seccomp_data, arch));
    code_.push_back({BPF_JMP | BPF_JEQ | BPF_K, 1, 0, AUDIT_ARCH_X86_64});
    give(fail_with(ENOSYS));
    load(offsetof(seccomp_data, nr));
  }

  void on(Values values, uint32_t action) {
    for (const uint32_t value : values) {
      code_.push_back({BPF_JMP | BPF_JEQ | BPF_K, 0, 1, value});
      give(action);
    }
  }

  // Decides a call by the bits `mask` of one argument.
  void on_argument(uint32_t number, size_t index, Values values, uint32_t action,
                   uint32_t otherwise, uint32_t mask = ~0U) {
    const auto length = static_cast<uint8_t>(2 * values.size() + 3);
    code_.push_back({BPF_JMP | BPF_JEQ | BPF_K, 0, length, number});
    load(offsetof(seccomp_data, args) + index * sizeof(uint64_t));
    code_.push_back({BPF_ALU | BPF_AND | BPF_K, 0, 0, mask});
    on(values, action);
    otherwise == kUndecided ? load(offsetof(seccomp_data, nr)) : give(otherwise);
  }

  std::vector<sock_filter> finish(uint32_t otherwise) {
    give(otherwise);
    return code_;
  }

 private:
  void load(uint32_t offset) { code_.push_back({BPF_LD | BPF_W | BPF_ABS, 0, 0, offset}); }
  void give(uint32_t action) { code_.push_back({BPF_RET | BPF_K, 0, 0, action}); }

  std::vector<sock_filter> code_;
};

// These rules come first. They trace every call that could concern a simulated socket.
void add_network_rules(FilterBuilder& filter) {
  filter.on({SYS_write, SYS_writev, SYS_close, SYS_close_range, SYS_dup, SYS_dup2, SYS_dup3,
             SYS_epoll_ctl, SYS_epoll_create, SYS_epoll_create1, SYS_shutdown, SYS_getsockname,
             SYS_getpeername, SYS_getsockopt, SYS_setsockopt, SYS_sendfile, SYS_memfd_create},
            kTrace);
  filter.on_argument(SYS_fcntl, 1, {F_DUPFD, F_DUPFD_CLOEXEC}, kTrace, kUndecided);
  filter.on_argument(SYS_ioctl, 1, {FIONREAD, TIOCOUTQ}, kTrace, kUndecided);
  filter.on_argument(SYS_ioctl, 1, {SIOCGIFNAME & ~0xFFU}, kTrace, kUndecided, ~0xFFU);
  filter.on_argument(SYS_setrlimit, 0, {RLIMIT_NOFILE}, kTrace, kUndecided);
  filter.on_argument(SYS_prlimit64, 1, {RLIMIT_NOFILE}, kTrace, kUndecided);
  filter.on({SYS_splice}, fail_with(EINVAL));  // Go copies by itself only after this error
  filter.on({SYS_getuid, SYS_geteuid, SYS_getgid, SYS_getegid, SYS_capget}, kTrace);
  // Servers give up their privileges and ask for SIGIO, and stop if that fails.
  filter.on({SYS_setgroups, SYS_capset}, fail_with(0));
  filter.on_argument(SYS_prctl, 0, {PR_SET_DUMPABLE, PR_SET_KEEPCAPS}, fail_with(0), kUndecided);
  filter.on_argument(SYS_fcntl, 1, {F_SETOWN}, fail_with(0), kUndecided);
  filter.on_argument(SYS_ioctl, 1, {FIOASYNC}, fail_with(0), kUndecided);
}

std::vector<sock_filter> build_main_filter(bool has_disk, bool has_network) {
  FilterBuilder filter;
  if (has_network) add_network_rules(filter);
  if (has_disk) filter.on({SYS_sendfile, SYS_copy_file_range, SYS_pwritev2}, kTrace);
  filter.on({SYS_futex, SYS_read, SYS_nanosleep, SYS_epoll_pwait}, kTrace);  // the most frequent
  filter.on({SYS_write, SYS_writev, SYS_pwrite64, SYS_pwritev, SYS_preadv, SYS_lseek, SYS_close,
             SYS_close_range, SYS_dup, SYS_dup2, SYS_dup3, SYS_fadvise64},
            kAllow);
  filter.on({SYS_munmap, SYS_mprotect, SYS_mremap, SYS_brk, SYS_arch_prctl}, kAllow);
  filter.on(
      {SYS_rt_sigprocmask, SYS_rt_sigaction, SYS_rt_sigreturn, SYS_rt_sigpending, SYS_sigaltstack},
      kAllow);
  filter.on(
      {SYS_epoll_ctl, SYS_epoll_create, SYS_epoll_create1, SYS_eventfd, SYS_eventfd2, SYS_pipe,
       SYS_pipe2, SYS_shutdown, SYS_getsockname, SYS_getpeername, SYS_getsockopt, SYS_setsockopt},
      kAllow);
  filter.on({SYS_getrlimit, SYS_setrlimit}, kAllow);
  // Under any user, a program sees the ids 0, the only ones that every host has a name for.
  filter.on({SYS_getuid, SYS_geteuid, SYS_getgid, SYS_getegid, SYS_getgroups}, fail_with(0));
  filter.on({SYS_capget}, fail_with(ENOSYS));
  filter.on_argument(SYS_mmap, 3, {0}, kAllow, kTrace, MAP_SHARED);
  filter.on_argument(SYS_prlimit64, 0, {0}, kAllow, kTrace);
  // A copy needs the memory that these two would keep from a child.
  filter.on_argument(SYS_madvise, 2, {MADV_DONTFORK}, fail_with(0), kUndecided);
  filter.on_argument(SYS_madvise, 2, {MADV_WIPEONFORK}, fail_with(EINVAL), kAllow);
  filter.on_argument(SYS_fcntl, 1,
                     {F_GETFD, F_SETFD, F_GETFL, F_DUPFD, F_DUPFD_CLOEXEC, F_GETLK, F_SETLK,
                      F_OFD_GETLK, F_OFD_SETLK, F_GETPIPE_SZ},
                     kAllow, kTrace);
  filter.on_argument(SYS_ioctl, 1, {FIONBIO}, kTrace, kUndecided);
  filter.on_argument(SYS_ioctl, 1, {FIONREAD, FIOCLEX, FIONCLEX}, kAllow, fail_with(ENOTTY));
  filter.on_argument(SYS_prctl, 0, {PR_SET_NAME, PR_GET_NAME, PR_SET_PDEATHSIG}, kAllow,
                     fail_with(EINVAL));
  filter.on({SYS_mlock, SYS_munlock, SYS_mlockall, SYS_munlockall, SYS_sync_file_range,
             SYS_readahead, SYS_sched_setaffinity, SYS_setpriority},
            fail_with(0));
  // Otherwise glibc refuses robust mutexes, which LMDB needs. No owner's death is ever reported.
  if (has_disk) filter.on({SYS_set_robust_list}, fail_with(0));
  constexpr uint32_t kFutexWaitv = 449, kFchmodat2 = 452;  // missing from older headers
  filter.on(
      {SYS_clone3,        SYS_rseq,           SYS_set_robust_list, SYS_membarrier, SYS_mincore,
       SYS_pkey_alloc,    SYS_io_uring_setup, SYS_pidfd_open,      SYS_openat2,    SYS_memfd_create,
       SYS_sendfile,      SYS_splice,         SYS_copy_file_range, SYS_preadv2,    SYS_pwritev2,
       SYS_get_mempolicy, SYS_set_mempolicy,  SYS_mbind,           kFutexWaitv,    kFchmodat2},
      fail_with(ENOSYS));
  filter.on(
      {SYS_getxattr, SYS_lgetxattr, SYS_fgetxattr, SYS_listxattr, SYS_llistxattr, SYS_flistxattr},
      fail_with(EOPNOTSUPP));
  return filter.finish(kTrace);
}

std::vector<sock_filter> build_write_filter() {
  FilterBuilder filter;
  filter.on({SYS_write, SYS_writev, SYS_pwrite64, SYS_pwritev}, kTrace);
  return filter.finish(kAllow);
}

}  // namespace

const std::vector<sock_filter>& main_filter(bool has_disk, bool has_network) {
  static const std::vector<sock_filter> filters[2][2] = {
      {build_main_filter(false, false), build_main_filter(false, true)},
      {build_main_filter(true, false), build_main_filter(true, true)}};
  return filters[has_disk ? 1 : 0][has_network ? 1 : 0];
}

const std::vector<sock_filter>& write_filter() {
  static const std::vector<sock_filter> code = build_write_filter();
  return code;
}

}  // namespace ordain::runner
