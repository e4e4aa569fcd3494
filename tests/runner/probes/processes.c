// Forks, execs, waits, process groups and sessions.
#include <spawn.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/socket.h>

#include "common.inc"
#include "probe.inc"

PROBE(exit_statuses) {
  SHOW(status_of(CHILD(_exit(259))));
  SHOW(status_of(CHILD(raise(SIGTERM))));
  SHOW(wait(NULL));
}

PROBE(zombies) {
  const pid_t child = CHILD(_exit(3));
  siginfo_t info;
  SHOW(waitid(P_PID, child, &info, WEXITED | WNOWAIT));
  SAY("%d %d %d", info.si_pid == child, info.si_code, info.si_status);
  SHOW(kill(child, SIGKILL));
  SHOW(getpgid(child) == getpid());
  SHOW(status_of(child));
  SHOW(kill(child, 0));
  SHOW(getpgid(child));
  SHOW(waitpid(child, NULL, WNOHANG));
}

PROBE(waits_for_a_running_child) {
  const pid_t child = CHILD(sleep_for_ever());
  siginfo_t info = {.si_pid = 1};
  SHOW(waitpid(-1, NULL, WNOHANG));
  SHOW(waitid(P_ALL, 0, &info, WEXITED | WNOHANG) + info.si_pid);
  SHOW(waitid(P_PGID, 0, &info, WEXITED | WNOHANG));
  SHOW(waitid(P_ALL, 0, &info, WNOHANG));
  SHOW(waitpid(getppid(), NULL, 0));
  interrupt_every(2);
  SHOW(waitpid(child, NULL, 0));
  interrupt_every(0);
  kill(child, SIGKILL);
  SHOW(status_of(child));
}

PROBE(stopped_children) {
  block(SIGCHLD);
  const pid_t child = CHILD(raise(SIGSTOP), sleep_for_ever());
  int status = 0;
  siginfo_t info;
  SHOW(take(SIGCHLD, 30));
  SAY("%d %d %d", last_signal.si_pid == child, last_signal.si_code, last_signal.si_status);
  SHOW(waitpid(child, &status, WNOHANG));
  SHOW(waitid(P_PID, child, &info, WSTOPPED | WNOWAIT));
  SAY("%d %d", info.si_code, info.si_status);
  SHOW(waitpid(child, &status, WUNTRACED) == child ? status : -1);
  kill(child, SIGSTOP);
  SHOW(waitpid(child, &status, WUNTRACED | WNOHANG));
  kill(child, SIGCONT);
  SHOW(take(SIGCHLD, 30));
  SAY("%d %d", last_signal.si_code, last_signal.si_status);
  SHOW(waitpid(child, &status, WCONTINUED) == child ? status : -1);
  kill(child, SIGCONT);
  SHOW(waitpid(child, &status, WCONTINUED | WNOHANG));
  kill(child, SIGKILL);
  SHOW(status_of(child));
}

PROBE(stop_without_sigchld) {
  handle(SIGCHLD, SA_NOCLDSTOP);
  const pid_t child = CHILD(usleep(2000), raise(SIGSTOP), sleep_for_ever());
  SHOW(waitpid(child, NULL, WUNTRACED) == child);
  SHOW(signal_count);
  kill(child, SIGTERM);
  SHOW(waitpid(child, NULL, WNOHANG));
  kill(child, SIGCONT);
  SHOW(status_of(child));
}

// Linux discards the signal in a group that no parent in its session could continue.
PROBE(stop_from_the_keyboard) {
  int status = 0;
  SHOW(status_of(CHILD(raise(SIGTSTP))));
  const pid_t child = CHILD(setpgid(0, 0), raise(SIGTSTP), _exit(4));
  SHOW(waitpid(child, &status, WUNTRACED) == child ? status : -1);
  kill(child, SIGCONT);
  SHOW(status_of(child));
  SHOW(status_of(CHILD(setpgid(0, 0), signal(SIGTSTP, SIG_IGN), raise(SIGTSTP))));
}

PROBE(groups) {
  const pid_t leader = CHILD(sleep_for_ever()), member = CHILD(sleep_for_ever());
  SHOW(setpgid(member, leader));
  SHOW(setpgid(leader, 0));
  SHOW(setpgid(member, leader));
  SHOW(getpgid(member) == leader);
  SHOW(getsid(member) == getpid());
  SHOW(setpgid(getppid(), 0));
  SHOW(waitpid(0, NULL, WNOHANG));
  SHOW(killpg(leader, SIGTERM));
  SHOW(waitpid(-leader, NULL, 0) + waitpid(-leader, NULL, 0) == leader + member);
  SHOW(killpg(leader, 0));
}

PROBE(sessions) {
  SHOW(getsid(0) == getpid() && getpgrp() == getpid());
  SHOW(setsid() < 0 ? -1 : 0);
  SHOW(setpgid(0, 0));
  status_of(
      CHILD(SHOW(getsid(0) == getppid()), SHOW(setsid() == getpid()), SHOW(setpgid(0, getppid()))));
}

PROBE(orphans) {
  PIPE(alive);
  PIPE(answer);
  status_of(CHILD(const pid_t parent = getpid();
                  CHILD(close(alive[1]); get(alive[0]); put(answer[1], getppid() != parent))));
  close(alive[1]);
  SHOW(get(answer[0]));
  SHOW(wait(NULL));
}

static int orphans_pipe[2];

static void* start_dependent_child(void* unused) {
  PIPE(ready);
  const pid_t child = CHILD(block(SIGUSR1), prctl(PR_SET_PDEATHSIG, SIGUSR1), put(ready[1], 1),
                            put(orphans_pipe[1], take(SIGUSR1, 30)));
  get(ready[0]);
  return (void*)(long)child;
}

PROBE(death_of_the_parent) {
  pipe(orphans_pipe);
  status_of(CHILD(start_dependent_child(NULL)));
  SHOW(get(orphans_pipe[0]));
  status_of(CHILD(start_dependent_child(NULL), raise(SIGKILL)));
  SHOW(get(orphans_pipe[0]));
  result_of(start(start_dependent_child, NULL));  // the parent is the thread
  SHOW(get(orphans_pipe[0]));
}

PROBE(signal_of_death_survives_exec_but_not_fork) {
  int number = -1;
  PIPE(output);
  prctl(PR_SET_PDEATHSIG, SIGHUP);
  SHOW(prctl(PR_GET_PDEATHSIG, &number) + number);
  status_of(CHILD(SHOW(prctl(PR_GET_PDEATHSIG, &number) + number)));
  status_of(CHILD(
      CHILD(prctl(PR_SET_PDEATHSIG, SIGKILL), dup2(output[1], 1), SHELL("echo; exec sleep 50")),
      get(output[0])));
  close(output[1]);
  SHOW(events_of(output[0], POLLIN, 30000));
}

PROBE(exec_keeps_and_drops) {
  const int kept = open("/dev/null", O_RDONLY), dropped = open("/dev/null", O_RDONLY | O_CLOEXEC);
  dup2(kept, 7), dup3(dropped, 8, O_CLOEXEC);
  SHOW(status_of(CHILD(SHELL("exec 2>&-; true <&7"))));
  SHOW(status_of(CHILD(SHELL("exec 2>&-; true <&8"))) != 0);
  SHOW(status_of(CHILD(signal(SIGUSR1, SIG_IGN), SHELL("kill -USR1 $$"))));
  SHOW(status_of(CHILD(handle(SIGUSR1, 0), SHELL("kill -USR1 $$"))));
  SHOW(status_of(CHILD(ualarm(5000, 0), execl("/bin/sleep", "sleep", "30", NULL))));
}

static void* exec_shell(void* unused) { return (void*)(long)SHELL("exit 5"); }

static void* outlive(void* first) {
  pthread_join((pthread_t)first, NULL);
  _exit(6);
}

PROBE(threads_exec_and_exit) {
  SHOW(status_of(CHILD(start(exec_shell, NULL), sleep_for_ever())));
  SHOW(status_of(CHILD(start(outlive, (void*)pthread_self()), syscall(SYS_exit, 0))));
}

PROBE(failed_execs) {
  pid_t child;
  char* words[] = {"text", NULL};
  const int file = open("text", O_WRONLY | O_CREAT, 0644);
  dprintf(file, "text\n"), close(file);
  SHOW(execv("missing", words));
  SHOW(execv(".", words));
  SHOW(execv("text", words));
  chmod("text", 0755);
  SHOW(execv("text", words));
  SHOW(posix_spawn(&child, "missing", NULL, NULL, words, environ));
  SHOW(wait(NULL));
  SHOW(system("exit 7"));
}

PROBE(process_handles) {
  const pid_t child = CHILD(sleep_for_ever());
  const int process = syscall(SYS_pidfd_open, child, 0);
  siginfo_t info;
  SHOW(events_of(process, POLLIN, 0));
  SHOW(syscall(SYS_pidfd_send_signal, process, SIGTERM, NULL, 0));
  SHOW(events_of(process, POLLIN, -1));
  SHOW(waitid(P_PIDFD, process, &info, WEXITED) + info.si_status);
  SHOW(syscall(SYS_pidfd_send_signal, process, SIGTERM, NULL, 0));
}

static int number_in(const char* path, const char* format) {
  char text[4096] = "";
  int number = 0;
  if (readlink(path, text, sizeof text - 1) < 0) read(open(path, O_RDONLY), text, sizeof text - 1);
  sscanf(text, format, &number);
  return number;
}

PROBE(every_id_is_the_same) {
  int ends[2];
  struct ucred peer;
  socketpair(AF_UNIX, SOCK_STREAM, 0, ends);
  getsockopt(ends[0], SOL_SOCKET, SO_PEERCRED, &peer, &(socklen_t){sizeof peer});
  SHOW(peer.pid == getpid());
  SHOW(gettid() == getpid());
  SHOW(number_in("/proc/self", "%d") == getpid());
  SHOW(number_in("/proc/thread-self", "%*d/task/%d") == getpid());
  SHOW(number_in("/proc/self/stat", "%*d %*s %*s %d") == getppid());
  status_of(CHILD(setpgid(0, 0),
                  SHOW(number_in("/proc/self/stat", "%*d %*s %*s %*d %*d %d") == getppid())));
  handle(SIGPIPE, 0), close(ends[1]), put(ends[0], 1);
  SHOW(last_signal.si_pid == getpid());
}

PROBE(limits_are_inherited) {
  struct rlimit limit;
  getrlimit(RLIMIT_NOFILE, &limit);
  limit.rlim_cur = 10;
  SHOW(setrlimit(RLIMIT_NOFILE, &limit));
  status_of(CHILD(SHOW(dup2(1, 9)), SHOW(dup2(1, 10))));
}

DIFFERENCE(subreapers, "processes") { SHOW(prctl(PR_SET_CHILD_SUBREAPER, 1)); }

DIFFERENCE(priorities, "processors") {
  setpriority(PRIO_PROCESS, 0, 19);
  SHOW(getpriority(PRIO_PROCESS, 0));
}
