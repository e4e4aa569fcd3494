#include "tools/programs/runner/call_table.h"

#include <fcntl.h>
#include <sched.h>
#include <sys/ioctl.h>
#include <sys/ipc.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <csignal>
#include <ctime>

#include "sim/base/quirks/runner.h"
#include "tools/programs/runner/files/async_io.h"
#include "tools/programs/runner/files/direct_io.h"
#include "tools/programs/runner/files/disk_errors.h"
#include "tools/programs/runner/files/paths.h"
#include "tools/programs/runner/files/unnamed_files.h"
#include "tools/programs/runner/handlers.h"
#include "tools/programs/runner/network/readiness.h"
#include "tools/programs/runner/network/socket_call.h"
#include "tools/programs/runner/processes/process_handles.h"
#include "tools/programs/runner/streams/local_sockets.h"
#include "tools/programs/runner/time/query_loops.h"

namespace ordain::runner {
namespace {

// These functions resolve a call's file. A path follows a final link, and a name does not.
Place by_descriptor(Call& call) { return place_of_descriptor(call, call.integer(0)); }
Place by_path(Call& call) { return resolve(call, AT_FDCWD, call.arguments[0], Links::follow); }
Place by_path_at(Call& call, int flags) {
  return resolve_at(call, call.integer(0), call.arguments[1], flags);
}
Place by_optional_path(Call& call, int flags) {
  return call.arguments[1] == 0 ? by_descriptor(call) : by_path_at(call, flags);
}
Place by_name(Call& call, size_t path) {
  return resolve(call, AT_FDCWD, call.arguments[path], Links::keep_last);
}
Place by_name_at(Call& call, size_t directory, int flags = 0) {
  if ((flags & AT_EMPTY_PATH) != 0 &&
      call.tracee.get<char>(call.arguments[directory + 1]) == '\0') {
    const Place file = place_of_descriptor(call, call.integer(directory));
    if (is_unnamed(file.inner)) return locate(call, file.path);
  }
  const Links links = (flags & AT_SYMLINK_FOLLOW) != 0 ? Links::follow : Links::keep_last;
  return resolve(call, call.integer(directory), call.arguments[directory + 1], links);
}

template <Outcome (*Handler)(const SocketCall&)>
Outcome on_socket(Call& call) {
  const std::optional<SocketCall> socket = socket_call_of(call);
  return socket ? Handler(*socket) : Outcome::unknown;
}

Outcome answer_zero(Call& call) { return call.answer(0); }
Outcome refuse_call(Call& call) { return call.refuse_unsupported(); }

// Netty and libuv pass an invalid descriptor to learn whether the kernel has a call.
Outcome refuse_on_socket(Call& call) {
  const Place place = place_of_descriptor(call, call.integer(0));
  if (S_ISSOCK(place.status.st_mode) || call.machine.has(quirk::harmless_probes_refused))
    return refuse_call(call);
  return call.answer(place.error != 0 ? -EBADF : -ENOTSOCK);
}

// Debian and containers deny performance counters too, so programs expect this error.
Outcome refuse_counters(Call& call) {
  if (call.machine.has(quirk::harmless_probes_refused)) return refuse_call(call);
  return call.refuse_quietly(EACCES);
}

Outcome keep_file_identity(Call& call, uint32_t id) {
  return call.machine.has(quirk::harmless_probes_refused) ? refuse_call(call) : call.answer(id);
}

// Every mapped page counts as resident. With MS_ASYNC, msync() only checks the range.
Outcome report_resident_pages(Call& call) {
  const uint64_t size = call.arguments[1], page = getpagesize();
  long result = call.tracee.call(SYS_msync, {call.arguments[0], size, MS_ASYNC});
  const uint64_t pages = (size + page - 1) / page;
  for (uint64_t done = 0; result == 0 && done < pages; done += page) {
    if (!call.tracee.write(call.arguments[2] + done, std::string(std::min(page, pages - done), 1)))
      result = -EFAULT;
  }
  call.tracee.skip_call(result);
  return Outcome::resume;
}

constexpr SystemCall with_effect(SystemCall call) {
  call.may_have_effect = true;
  return call;
}

constexpr int kCreatFlags = O_WRONLY | O_CREAT | O_TRUNC;

// Servers ask for SIGIO and give up their privileges, and stop if that fails.
const ArgumentRule kFcntlRules[] = {
    {1, {F_DUPFD, F_DUPFD_CLOEXEC}, kTraceSockets},
    {1, {F_DUPFD, F_DUPFD_CLOEXEC, F_GETFD, F_SETFD, F_GETFL, F_GETPIPE_SZ}, kAllow},
    {1, {F_SETLK, F_OFD_SETLK}, kAllow},
    {1, {F_GETLK, F_OFD_GETLK}, kTrace | kQuietly},  // for answer_lock_query()
    {1, {F_SETOWN}, kIgnore}};
// FICLONE, FICLONERANGE and FIDEDUPERANGE. Programs copy a file by themselves after ext4's error.
constexpr uint32_t kClone = 0x40049409, kCloneRange = 0x4020940d, kDedupeRange = 0xc0189436;
const ArgumentRule kIoctlRules[] = {{1, {kClone, kCloneRange, kDedupeRange}, fail_with(EOPNOTSUPP)},
                                    {1, {FIONREAD, TIOCOUTQ}, kTraceSockets},
                                    {1, {SIOCGIFNAME & ~0xFFU}, kTraceSockets, ~0xFFU},
                                    {1, {FIONBIO}, kTrace},
                                    {1, {FIONREAD, FIOCLEX, FIONCLEX}, kAllow},
                                    {1, {FIOASYNC}, kIgnore}};
constexpr uint32_t kNameMapping = 0x53564d41;  // PR_SET_VMA
const ArgumentRule kPrctlRules[] = {{0, {PR_SET_NAME, PR_GET_NAME}, kAllow},
                                    {0, {PR_SET_PDEATHSIG, PR_GET_PDEATHSIG}, kAllow},
                                    {0, {PR_SET_MM}, kTrace},  // for move_image()
                                    // Go and libcap try these at every start.
                                    {0, {kNameMapping, PR_CAPBSET_READ}, fail_with(EINVAL)},
                                    {0, {PR_SET_DUMPABLE, PR_SET_KEEPCAPS}, kIgnore}};
const ArgumentRule kGetsockoptRules[] = {{2, {SO_PEERCRED}, kTrace}, {0, {0}, kTraceSockets, 0}};
const ArgumentRule kMmapRules[] = {{3, {0}, kAllow, MAP_SHARED}};
// A copy of the program needs the memory that these two would keep from a child.
const ArgumentRule kMadviseRules[] = {{2, {MADV_DONTFORK}, kIgnore},
                                      {2, {MADV_WIPEONFORK}, fail_with(EINVAL)}};
const ArgumentRule kSetrlimitRules[] = {{0, {RLIMIT_NOFILE}, kTrace}};
const ArgumentRule kPrlimitRules[] = {{1, {RLIMIT_NOFILE}, kTrace}, {0, {0}, kAllow}};

// clang-format off
#define CALL(name, ...) {SYS_##name, #name, __VA_ARGS__}
#define EFFECT(name, ...) with_effect({SYS_##name, #name, __VA_ARGS__})
#define DO(...) [](Call& call) { return __VA_ARGS__; }
#define QUERY(name, ...) CALL(name, kTrace, DO(note_query(call), __VA_ARGS__))
#define REFUSED(name) CALL(name, kTrap, refuse_call)

constexpr SystemCall kSystemCalls[] = {
    // Reading and writing
    CALL(read, kTrace, read_when_ready, on_socket<receive_bytes>),
    CALL(readv, kTrace, read_when_ready, on_socket<receive_bytes>),
    CALL(recvfrom, kTrace, read_when_ready, on_socket<receive_bytes>),
    CALL(recvmsg, kTrace, read_when_ready, on_socket<receive_bytes>),
    CALL(pread64, kTrace, read_when_ready),
    EFFECT(write, kTraceWrites, write_own_file, on_socket<send_bytes>),
    EFFECT(writev, kTraceWrites, write_own_file, on_socket<send_bytes>),
    EFFECT(pwrite64, kTraceWrites, write_own_file),
    EFFECT(pwritev, kTraceWrites, write_own_file),
    EFFECT(sendfile, kTrace, copy_to_own_file, on_socket<send_from_file>),
    EFFECT(pwritev2, kTrace, write_own_file),
    EFFECT(copy_file_range, kTrace, copy_to_own_file),
    EFFECT(ftruncate, kTrace, truncate_own_file),
    EFFECT(fallocate, kTrace, allocate_own_file),
    EFFECT(fsync, kTrace, sync_unless_directory_fails),
    EFFECT(fdatasync, kTrace, sync_unless_directory_fails),
    EFFECT(sync, kTrace, sync_everything),
    EFFECT(syncfs, kTrace, sync_everything),
    EFFECT(msync, kTrace, sync_mappings),
    CALL(flock, kTrace, lock_file),
    CALL(preadv, kAllow),
    CALL(lseek, kAllow),
    CALL(fadvise64, kAllow, advise_on_file),  // advice_filter() traces it
    CALL(sync_file_range, kIgnore),
    CALL(readahead, kIgnore),
    CALL(splice, missing(EINVAL)),  // Go copies by itself only after this error

    // Kernel AIO and inotify
    CALL(io_setup, kTrace, create_async_context),
    CALL(io_destroy, kTrace, destroy_async_context),
    EFFECT(io_submit, kTrace, submit_async_io),
    CALL(io_getevents, kTrace, collect_async_results),
    CALL(io_pgetevents, kTrace, collect_async_results),
    CALL(io_cancel, fail_with(EINVAL)),  // as for every request on a file
    CALL(inotify_init, kTrace, create_inotify),
    CALL(inotify_init1, kTrace, create_inotify),
    CALL(inotify_add_watch, kTrace, add_inotify_watch),
    CALL(inotify_rm_watch, kAllow),

    // Descriptors
    CALL(close, kAllow, nullptr, DO(close_descriptors(call, call.integer(0), call.integer(0)))),
    CALL(close_range, kAllow, nullptr, close_descriptor_range),
    CALL(dup, kAllow, nullptr, DO(duplicate_descriptor(call, -1))),
    CALL(dup2, kAllow, nullptr, DO(duplicate_descriptor(call, call.integer(1)))),
    CALL(dup3, kAllow, nullptr, DO(duplicate_descriptor(call, call.integer(1)))),
    CALL(fcntl, kTrace,  // status_flags_filter() traces F_GETFL
         DO(call.integer(1) == F_GETFL ? report_status_flags(call) : control_file(call)),
         control_descriptor, kFcntlRules),
    CALL(ioctl, fail_with(ENOTTY), set_status_flags, control_device, kIoctlRules),
    CALL(eventfd, kAllow),
    CALL(eventfd2, kAllow),
    CALL(pipe, kAllow),
    CALL(pipe2, kAllow),
    EFFECT(memfd_create, kTrace, create_memory_file),

    // Waiting
    CALL(futex, kTrace, use_futex),
    CALL(poll, kTrace, poll_when_ready),
    CALL(ppoll, kTrace, poll_when_ready),
    CALL(select, kTrace, poll_when_ready),
    CALL(pselect6, kTrace, poll_when_ready),
    CALL(epoll_wait, kTrace, poll_when_ready),
    CALL(epoll_pwait, kTrace, poll_when_ready),
    {kEpollPwait2, "epoll_pwait2", kTrace, poll_when_ready},
    CALL(epoll_create, kAllow, nullptr, create_epoll),
    CALL(epoll_create1, kAllow, nullptr, create_epoll),
    CALL(epoll_ctl, kAllow, nullptr, control_epoll),
    CALL(set_robust_list, kIgnore),  // LMDB needs robust mutexes; no owner's death is reported

    // Memory
    CALL(mmap, kTrace, map_shared, nullptr, kMmapRules),
    CALL(madvise, kAllow, nullptr, nullptr, kMadviseRules),
    CALL(munmap, kAllow),
    CALL(mprotect, kAllow),
    CALL(mremap, kAllow),
    CALL(brk, kAllow),
    CALL(arch_prctl, kAllow),
    CALL(mincore, kTrace, report_resident_pages),
    CALL(mlock, kIgnore),
    CALL(munlock, kIgnore),
    CALL(mlockall, kIgnore),
    CALL(munlockall, kIgnore),
    CALL(shmget, kTrace, create_segment),
    CALL(shmat, kTrace, attach_segment),
    CALL(shmdt, kTrace, answer_zero),
    CALL(shmctl, kTrace, DO(call.answer(call.integer(1) == IPC_RMID ? 0 : -EINVAL))),

    // Sockets
    CALL(socket, kTrace, create_real_socket, create_socket),
    CALL(socketpair, kTrace, create_real_socket),
    CALL(bind, kTrace, bind_local_socket, on_socket<bind_socket>),
    CALL(connect, kTrace, connect_local_socket, on_socket<connect_socket>),
    CALL(listen, kTrace,
         DO(call.machine.has(quirk::emulated_local_sockets) ? refuse_listener(call) : call.pass()),
         on_socket<start_listening>),
    CALL(accept, kTrace, accept_local_connection, on_socket<accept_connection>),
    CALL(accept4, kTrace, accept_local_connection, on_socket<accept_connection>),
    EFFECT(sendto, kTrace, send_on_real_socket, on_socket<send_bytes>),
    EFFECT(sendmsg, kTrace, send_on_real_socket, on_socket<send_bytes>),
    EFFECT(sendmmsg, kTrace, refuse_on_socket, on_socket<transfer_messages>),
    CALL(recvmmsg, kTrace, refuse_on_socket, on_socket<transfer_messages>),
    CALL(shutdown, kAllow, nullptr, on_socket<shut_down>),
    CALL(getsockname, kAllow, report_local_name, on_socket<report_name>),
    CALL(getpeername, kAllow, report_local_name, on_socket<report_name>),
    CALL(getsockopt, kAllow, get_local_option, on_socket<get_option>, kGetsockoptRules),
    CALL(setsockopt, kAllow, nullptr, on_socket<set_option>),

    // Time
    CALL(clock_gettime, kTrace, read_clock),
    CALL(gettimeofday, kTrace, read_clock),
    CALL(time, kTrace, read_clock),
    {processor::kClockExhausted, "clock_gettime", kTrace, wait_for_clock},
    CALL(clock_getres, kTrace, answer_resolution),
    CALL(nanosleep, kTrace, DO(sleep_until_due(call, 0, false))),
    CALL(clock_nanosleep, kTrace,
         DO(sleep_until_due(call, 2, (call.integer(1) & TIMER_ABSTIME) != 0))),
    CALL(sched_yield, kTrace, yield_thread),
    CALL(timer_create, kTrace, create_timer),
    CALL(timer_settime, kTrace, use_timer),
    CALL(timer_gettime, kTrace, use_timer),
    CALL(timer_getoverrun, kTrace, use_timer),
    CALL(timer_delete, kTrace, use_timer),
    CALL(timerfd_create, kTrace, create_timer_file),
    CALL(timerfd_settime, kTrace, use_timer_file),
    CALL(timerfd_gettime, kTrace, use_timer_file),
    CALL(alarm, kTrace, use_alarm),
    CALL(setitimer, kTrace, use_alarm),
    CALL(getitimer, kTrace, use_alarm),

    // Signals
    CALL(rt_sigprocmask, kAllow),
    CALL(rt_sigaction, kAllow),
    CALL(rt_sigreturn, kAllow),
    CALL(rt_sigpending, kAllow),
    CALL(sigaltstack, kAllow),
    CALL(kill, kTrace, DO(signal_processes(call, call.integer(0), 0, call.integer(1)))),
    CALL(tkill, kTrace,
         DO(signal_processes(call, call.process.id, call.integer(0), call.integer(1)))),
    CALL(tgkill, kTrace,
         DO(signal_processes(call, call.integer(0), call.integer(1), call.integer(2)))),
    CALL(pause, kTrace, suspend_until_signal),
    CALL(rt_sigsuspend, kTrace, suspend_until_signal),
    CALL(rt_sigtimedwait, kTrace, accept_signal),
    CALL(signalfd, kTrace, create_signal_file),
    CALL(signalfd4, kTrace, create_signal_file),

    // Processes
    CALL(clone, kTrace, DO(create_child(call, processor::reorder_clone_arguments(call.arguments)))),
    CALL(fork, kTrace, DO(create_child(call, {SIGCHLD}))),
    CALL(vfork, kTrace, DO(create_child(call, {CLONE_VM | CLONE_VFORK | SIGCHLD}))),
    CALL(execve, kTrace, execute),
    CALL(exit, kTrace, exit_thread),
    CALL(exit_group, kTrace, exit_thread),
    CALL(wait4, kTrace, DO(wait_for_child(call, call.integer(0), call.integer(2) | WEXITED))),
    CALL(waitid, kTrace, wait_for_child_by_kind),
    CALL(pidfd_open, kTrace,
         DO(call.answer(open_process_handle(call, call.integer(0), call.integer(1))))),
    CALL(pidfd_send_signal, kTrace, signal_through_handle),
    QUERY(getpid, call.answer(call.process.id)),
    QUERY(getppid, call.answer(std::max(call.process.parent, 1))),
    QUERY(gettid, call.answer(call.thread.id)),
    CALL(set_tid_address, kTrace, set_exit_address),
    CALL(getpgrp, kTrace, use_process_group),
    CALL(getpgid, kTrace, use_process_group),
    CALL(getsid, kTrace, use_process_group),
    CALL(setpgid, kTrace, use_process_group),
    CALL(setsid, kTrace, use_process_group),
    CALL(prctl, missing(EINVAL), DO(call.answer(-EINVAL)), nullptr, kPrctlRules),
    CALL(getrlimit, kAllow),
    CALL(setrlimit, kAllow, DO(set_descriptor_limit(call, 1)), nullptr, kSetrlimitRules),
    CALL(prlimit64, kTrace, use_resource_limit, nullptr, kPrlimitRules),

    // Users
    QUERY(getuid, call.answer(call.process.user)),
    QUERY(geteuid, call.answer(call.process.user)),
    QUERY(getgid, call.answer(call.process.user_group)),
    QUERY(getegid, call.answer(call.process.user_group)),
    CALL(getresuid, kTrace, DO(report_identity(call, call.process.user))),
    CALL(getresgid, kTrace, DO(report_identity(call, call.process.user_group))),
    CALL(setuid, kTrace, DO(change_identity(call, call.process.user, 1))),
    CALL(setreuid, kTrace, DO(change_identity(call, call.process.user, 2))),
    CALL(setresuid, kTrace, DO(change_identity(call, call.process.user, 2))),
    CALL(setfsuid, kTrace, DO(keep_file_identity(call, call.process.user))),
    CALL(setfsgid, kTrace, DO(keep_file_identity(call, call.process.user_group))),
    CALL(setgid, kTrace, DO(change_identity(call, call.process.user_group, 1))),
    CALL(setregid, kTrace, DO(change_identity(call, call.process.user_group, 2))),
    CALL(setresgid, kTrace, DO(change_identity(call, call.process.user_group, 2))),
    CALL(capget, kTrace, report_no_capabilities),
    CALL(capset, kIgnore),
    CALL(getgroups, kIgnore),
    CALL(setgroups, kIgnore),

    // Looking at files
    CALL(stat, kTrace, DO(answer_stat(call, by_path(call), call.arguments[1]))),
    CALL(lstat, kTrace, DO(answer_stat(call, by_name(call, 0), call.arguments[1]))),
    CALL(fstat, kTrace, DO(answer_stat(call, by_descriptor(call), call.arguments[1]))),
    CALL(newfstatat, kTrace,
         DO(answer_stat(call, by_path_at(call, call.integer(3)), call.arguments[2]))),
    CALL(statx, kTrace,
         DO(answer_stat(call, by_path_at(call, call.integer(2)), call.arguments[4]))),
    CALL(statfs, kTrace, DO(answer_statfs(call, by_path(call)))),
    CALL(fstatfs, kTrace, DO(answer_statfs(call, by_descriptor(call)))),
    CALL(access, kTrace, DO(answer_access(call, by_path(call), call.integer(1)))),
    CALL(faccessat, kTrace, DO(answer_access(call, by_path_at(call, 0), call.integer(2)))),
    CALL(faccessat2, kTrace,
         DO(answer_access(call, by_path_at(call, call.integer(3)), call.integer(2)))),
    CALL(readlink, kTrace, DO(answer_readlink(call, AT_FDCWD, 0))),
    CALL(readlinkat, kTrace, DO(answer_readlink(call, call.integer(0), 1))),
    CALL(chdir, kTrace, DO(change_directory(call, by_path(call)))),
    CALL(fchdir, kTrace, DO(change_directory(call, by_descriptor(call)))),
    QUERY(getcwd, answer_getcwd(call)),
    CALL(getdents64, kTrace, read_directory),
    CALL(getxattr, missing(EOPNOTSUPP)),
    CALL(lgetxattr, missing(EOPNOTSUPP)),
    CALL(fgetxattr, missing(EOPNOTSUPP)),
    CALL(listxattr, missing(EOPNOTSUPP)),
    CALL(llistxattr, missing(EOPNOTSUPP)),
    CALL(flistxattr, missing(EOPNOTSUPP)),

    // Names and attributes
    EFFECT(open, kTrace,
         DO(open_file(call, AT_FDCWD, call.arguments[0], call.integer(1), call.integer(2)))),
    EFFECT(openat, kTrace,
         DO(open_file(call, call.integer(0), call.arguments[1], call.integer(2), call.integer(3)))),
    EFFECT(creat, kTrace,
         DO(open_file(call, AT_FDCWD, call.arguments[0], kCreatFlags, call.integer(1)))),
    EFFECT(mkdir, kTrace, DO(make_directory(call, by_name(call, 0), call.integer(1)))),
    EFFECT(mkdirat, kTrace, DO(make_directory(call, by_name_at(call, 0), call.integer(2)))),
    EFFECT(mknod, kTrace, DO(make_special_file(call, by_name(call, 0), call.integer(1)))),
    EFFECT(mknodat, kTrace, DO(make_special_file(call, by_name_at(call, 0), call.integer(2)))),
    EFFECT(symlink, kTrace, DO(make_symlink(call, by_name(call, 1)))),
    EFFECT(symlinkat, kTrace, DO(make_symlink(call, by_name_at(call, 1)))),
    EFFECT(unlink, kTrace, DO(remove_name(call, by_name(call, 0), 0))),
    EFFECT(rmdir, kTrace, DO(remove_name(call, by_name(call, 0), AT_REMOVEDIR))),
    EFFECT(unlinkat, kTrace, DO(remove_name(call, by_name_at(call, 0), call.integer(2)))),
    EFFECT(rename, kTrace, DO(rename_or_link(call, by_name(call, 0), by_name(call, 1)))),
    EFFECT(link, kTrace, DO(rename_or_link(call, by_name(call, 0), by_name(call, 1)))),
    EFFECT(renameat, kTrace, DO(rename_or_link(call, by_name_at(call, 0), by_name_at(call, 2)))),
    EFFECT(renameat2, kTrace,
         DO(rename_or_link(call, by_name_at(call, 0), by_name_at(call, 2), call.integer(4)))),
    EFFECT(linkat, kTrace,
         DO(rename_or_link(call, by_name_at(call, 0, call.integer(4)), by_name_at(call, 2)))),
    EFFECT(chmod, kTrace, DO(change_mode(call, by_path(call), call.integer(1)))),
    EFFECT(fchmod, kTrace, DO(change_mode(call, by_descriptor(call), call.integer(1)))),
    EFFECT(fchmodat, kTrace, DO(change_mode(call, by_path_at(call, 0), call.integer(2)))),
    CALL(chown, kTrace, DO(change_owner(call, by_path(call)))),
    CALL(lchown, kTrace, DO(change_owner(call, by_name(call, 0)))),
    CALL(fchown, kTrace, DO(change_owner(call, by_descriptor(call)))),
    CALL(fchownat, kTrace, DO(change_owner(call, by_path_at(call, call.integer(4))))),
    CALL(utime, kTrace, DO(change_times(call, by_path(call)))),
    CALL(utimes, kTrace, DO(change_times(call, by_path(call)))),
    CALL(futimesat, kTrace, DO(change_times(call, by_optional_path(call, 0)))),
    CALL(utimensat, kTrace,
         DO(change_times(call, by_optional_path(call, call.integer(3)), call.arguments[2]))),
    EFFECT(truncate, kTrace, DO(truncate_file(call, by_path(call)))),
    CALL(umask, kTrace, set_umask),

    // The computer
    CALL(getrandom, kTrace, answer_getrandom),
    QUERY(uname, answer_uname(call)),
    QUERY(sysinfo, answer_sysinfo(call)),
    CALL(getrusage, kTrace, answer_usage),
    CALL(times, kTrace, answer_times),
    QUERY(getcpu, answer_getcpu(call)),
    QUERY(sched_getaffinity, answer_affinity(call)),
    CALL(sched_getparam, kTrace, use_scheduling_policy),
    CALL(sched_setparam, kTrace, use_scheduling_policy),
    CALL(sched_getscheduler, kTrace, use_scheduling_policy),
    CALL(sched_setscheduler, kTrace, use_scheduling_policy),
    CALL(sched_get_priority_min, kTrace, use_scheduling_policy),
    CALL(sched_get_priority_max, kTrace, use_scheduling_policy),
    CALL(sched_rr_get_interval, kTrace,
         DO(call.answer_with(call.arguments[1], timespec{0, 4 * kMillisecond}))),
    CALL(getpriority, kTrace, DO(call.answer(20))),  // a nice value of 0
    CALL(sched_setaffinity, kIgnore),
    CALL(setpriority, kIgnore),

    // Runtimes try these and do without them, so no warning names them.
    CALL(clone3, fail_with(ENOSYS)),  // the C library tries these two for every thread
    CALL(rseq, fail_with(ENOSYS)),
    CALL(membarrier, missing(ENOSYS)),
    CALL(pkey_alloc, missing(ENOSYS)),
    CALL(io_uring_setup, missing(ENOSYS)),
    CALL(openat2, missing(ENOSYS)),
    CALL(preadv2, missing(ENOSYS)),
    CALL(get_mempolicy, missing(ENOSYS)),
    CALL(set_mempolicy, missing(ENOSYS)),
    CALL(mbind, missing(ENOSYS)),
    {449, "futex_waitv", missing(ENOSYS)},
    {452, "fchmodat2", missing(ENOSYS)},
    CALL(perf_event_open, kTrap, refuse_counters),

    // These are refused with a warning, like calls that are not listed.
    REFUSED(setxattr), REFUSED(lsetxattr), REFUSED(fsetxattr),
    REFUSED(removexattr), REFUSED(lremovexattr), REFUSED(fremovexattr), REFUSED(rt_sigqueueinfo),
    REFUSED(rt_tgsigqueueinfo), REFUSED(execveat),
    REFUSED(fanotify_init),
    REFUSED(tee), REFUSED(vmsplice), REFUSED(semget), REFUSED(msgget), REFUSED(mq_open),
    REFUSED(ptrace), REFUSED(process_vm_readv), REFUSED(process_vm_writev),
    REFUSED(bpf), REFUSED(userfaultfd), REFUSED(seccomp),
    REFUSED(personality), REFUSED(unshare), REFUSED(setns), REFUSED(mount), REFUSED(umount2),
    REFUSED(chroot), REFUSED(sethostname), REFUSED(settimeofday), REFUSED(clock_settime),
    REFUSED(adjtimex), REFUSED(clock_adjtime),
    REFUSED(sched_getattr), REFUSED(sched_setattr), REFUSED(ioprio_get), REFUSED(ioprio_set),
    REFUSED(reboot), REFUSED(syslog), REFUSED(keyctl), REFUSED(name_to_handle_at),
};

#undef REFUSED
#undef QUERY
#undef DO
#undef CALL
#undef EFFECT
// clang-format on

}  // namespace

std::span<const SystemCall> system_calls() {
  static const std::vector<SystemCall> present = [] {
    std::vector<SystemCall> all(std::begin(kSystemCalls), std::end(kSystemCalls));
    std::erase_if(all, [](const SystemCall& call) { return call.number < 0; });  // an AbsentCall
    return all;
  }();
  return present;
}

const SystemCall* find_system_call(long number) {
  static const auto by_number = [] {
    std::array<const SystemCall*, 512> all{};
    for (const SystemCall& call : system_calls()) all.at(call.number) = &call;
    return all;
  }();
  return static_cast<size_t>(number) < by_number.size() ? by_number[number] : nullptr;
}

std::string call_name(long number) {
  const SystemCall* known = find_system_call(number);
  return known != nullptr ? known->name : "system call " + std::to_string(number);
}

}  // namespace ordain::runner
