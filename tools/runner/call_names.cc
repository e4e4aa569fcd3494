#include "tools/runner/call_names.h"

#include <sys/syscall.h>

#include <utility>

namespace ordain::runner {

std::string call_name(long number) {
  // clang-format off
#define ORDAIN_CALL(name) {SYS_##name, #name}
  static constexpr std::pair<long, const char*> kNames[] = {
      ORDAIN_CALL(open), ORDAIN_CALL(openat), ORDAIN_CALL(creat), ORDAIN_CALL(mkdir),
      ORDAIN_CALL(mkdirat), ORDAIN_CALL(rmdir), ORDAIN_CALL(unlink), ORDAIN_CALL(unlinkat),
      ORDAIN_CALL(rename), ORDAIN_CALL(renameat), ORDAIN_CALL(renameat2), ORDAIN_CALL(link),
      ORDAIN_CALL(linkat), ORDAIN_CALL(symlink), ORDAIN_CALL(symlinkat), ORDAIN_CALL(chmod),
      ORDAIN_CALL(fchmod), ORDAIN_CALL(fchmodat), ORDAIN_CALL(chown), ORDAIN_CALL(lchown),
      ORDAIN_CALL(fchown), ORDAIN_CALL(fchownat), ORDAIN_CALL(truncate), ORDAIN_CALL(utime),
      ORDAIN_CALL(utimes), ORDAIN_CALL(futimesat), ORDAIN_CALL(utimensat), ORDAIN_CALL(mknod),
      ORDAIN_CALL(mknodat), ORDAIN_CALL(setxattr), ORDAIN_CALL(lsetxattr), ORDAIN_CALL(fsetxattr),
      ORDAIN_CALL(removexattr), ORDAIN_CALL(lremovexattr), ORDAIN_CALL(fremovexattr),
      ORDAIN_CALL(socket), ORDAIN_CALL(socketpair), ORDAIN_CALL(connect), ORDAIN_CALL(bind),
      ORDAIN_CALL(listen), ORDAIN_CALL(accept), ORDAIN_CALL(accept4), ORDAIN_CALL(sendto),
      ORDAIN_CALL(sendmsg), ORDAIN_CALL(sendmmsg), ORDAIN_CALL(recvmmsg), ORDAIN_CALL(kill),
      ORDAIN_CALL(tkill), ORDAIN_CALL(tgkill), ORDAIN_CALL(rt_sigqueueinfo),
      ORDAIN_CALL(rt_tgsigqueueinfo), ORDAIN_CALL(pidfd_send_signal), ORDAIN_CALL(signalfd),
      ORDAIN_CALL(signalfd4), ORDAIN_CALL(futex), ORDAIN_CALL(fcntl), ORDAIN_CALL(clone),
      ORDAIN_CALL(execveat), ORDAIN_CALL(prlimit64), ORDAIN_CALL(inotify_init),
      ORDAIN_CALL(inotify_init1), ORDAIN_CALL(fanotify_init), ORDAIN_CALL(io_setup),
      ORDAIN_CALL(tee), ORDAIN_CALL(vmsplice), ORDAIN_CALL(shmget), ORDAIN_CALL(semget),
      ORDAIN_CALL(msgget), ORDAIN_CALL(mq_open), ORDAIN_CALL(ptrace), ORDAIN_CALL(process_vm_readv),
      ORDAIN_CALL(process_vm_writev), ORDAIN_CALL(perf_event_open), ORDAIN_CALL(bpf),
      ORDAIN_CALL(userfaultfd), ORDAIN_CALL(seccomp), ORDAIN_CALL(personality),
      ORDAIN_CALL(unshare), ORDAIN_CALL(setns), ORDAIN_CALL(mount), ORDAIN_CALL(umount2),
      ORDAIN_CALL(chroot), ORDAIN_CALL(setuid), ORDAIN_CALL(setgid), ORDAIN_CALL(setreuid),
      ORDAIN_CALL(setregid), ORDAIN_CALL(setresuid), ORDAIN_CALL(setresgid), ORDAIN_CALL(setgroups),
      ORDAIN_CALL(capset), ORDAIN_CALL(sethostname), ORDAIN_CALL(settimeofday),
      ORDAIN_CALL(clock_settime), ORDAIN_CALL(adjtimex), ORDAIN_CALL(clock_adjtime),
      ORDAIN_CALL(sched_setscheduler), ORDAIN_CALL(sched_setparam), ORDAIN_CALL(sched_getattr),
      ORDAIN_CALL(sched_setattr), ORDAIN_CALL(ioprio_get), ORDAIN_CALL(ioprio_set),
      ORDAIN_CALL(reboot), ORDAIN_CALL(syslog), ORDAIN_CALL(keyctl), ORDAIN_CALL(name_to_handle_at),
      ORDAIN_CALL(getsockopt), ORDAIN_CALL(setsockopt), ORDAIN_CALL(ioctl), ORDAIN_CALL(write),
      ORDAIN_CALL(writev), ORDAIN_CALL(sendfile), ORDAIN_CALL(shmat),
  };
#undef ORDAIN_CALL
  // clang-format on
  for (const auto& [known, name] : kNames) {
    if (known == number) return name;
  }
  return "system call " + std::to_string(number);
}

}  // namespace ordain::runner
