// Signals, and the threads and futexes that they meet.
#include <linux/futex.h>
#include <semaphore.h>
#include <sys/mman.h>
#include <sys/signalfd.h>

#include "common.inc"
#include "probe.inc"

static int is_pending(int number) {
  sigset_t set;
  sigpending(&set);
  return sigismember(&set, number);
}

PROBE(senders) {
  handle(SIGUSR1, 0);
  kill(getpid(), SIGUSR1);
  SAY("%d %d %d", signal_count, last_signal.si_code, last_signal.si_pid == getpid());
  raise(SIGUSR1);
  SAY("%d %d", signal_count, last_signal.si_code);
  block(SIGUSR1), block(SIGCHLD);
  const pid_t child = CHILD(kill(getppid(), SIGUSR1), _exit(9));
  SHOW(take(SIGUSR1, 30) && last_signal.si_pid == child);
  SHOW(take(SIGCHLD, 30));
  SAY("%d %d", last_signal.si_code, last_signal.si_status);
  SHOW(kill(getpid(), 65));
}

PROBE(blocked_signals_merge) {
  handle(SIGUSR1, 0), block(SIGUSR1);
  kill(getpid(), SIGUSR1), kill(getpid(), SIGUSR1);
  SHOW(is_pending(SIGUSR1));
  status_of(CHILD(SHOW(is_pending(SIGUSR1))));
  unblock(SIGUSR1);
  SHOW(signal_count);
  SHOW(is_pending(SIGUSR1));
}

DIFFERENCE(real_time_signals_queue, "signals") {
  handle(SIGRTMIN, 0), block(SIGRTMIN);
  raise(SIGRTMIN), raise(SIGRTMIN);
  SHOW(take(SIGRTMIN, 0) > 0);
  SHOW(take(SIGRTMIN, 0) > 0);
}

DIFFERENCE(signals_with_values, "signals") {
  block(SIGUSR1);
  SHOW(sigqueue(getpid(), SIGUSR1, (union sigval){7}));
}

DIFFERENCE(ignoring_discards, "signals") {
  block(SIGUSR1), raise(SIGUSR1);
  signal(SIGUSR1, SIG_IGN);
  SHOW(is_pending(SIGUSR1));
  SHOW(take(SIGUSR1, 0));
}

PROBE(one_shot_handler) {
  SHOW(status_of(CHILD(handle(SIGUSR1, SA_RESETHAND), raise(SIGUSR1), raise(SIGUSR1))));
}

PROBE(suspension) {
  handle(SIGUSR1, 0), block(SIGUSR1);
  raise(SIGUSR1);
  SHOW(sigsuspend(only(0)));
  CHILD(kill(getppid(), SIGUSR1));
  SHOW(sigsuspend(only(0)));
  raise(SIGUSR1);
  SHOW(pselect(0, NULL, NULL, NULL, &(struct timespec){30, 0}, only(0)));
  raise(SIGUSR1);
  SHOW(ppoll(NULL, 0, &(struct timespec){0, 0}, only(0)));
  SHOW(signal_count);
}

PROBE(interrupted_calls) {
  PIPE(empty);
  struct timespec left;
  sem_t zero;
  sem_init(&zero, 0, 0);
  interrupt_every(2);
  SHOW(get(empty[0]));
  SHOW(events_of(empty[0], POLLIN, -1));
  SHOW(pause());
  SHOW(sem_wait(&zero));
  SHOW(take(SIGUSR1, 30));
  SHOW(nanosleep(&(struct timespec){1000, 0}, &left));
  SHOW(left.tv_sec > 900 && left.tv_sec <= 1000);
}

static int wakeup[2];
static void write_wakeup(int number) { put(wakeup[1], number); }

PROBE(restarted_calls) {
  pipe(wakeup);
  signal(SIGALRM, write_wakeup), ualarm(2000, 0);
  SHOW(get(wakeup[0]));
}

PROBE(unhandled_signals_interrupt_nothing) {
  const pid_t child = CHILD(_exit(usleep(20000) + poll(NULL, 0, 20)));
  for (int round = 0; round < 8; ++round) {
    kill(child, SIGWINCH), kill(child, SIGSTOP), kill(child, SIGCONT), usleep(4000);
  }
  SHOW(status_of(child));
}

static void* wait_for_signal(void* unused) { return (void*)(long)take(SIGUSR1, 30); }

static void* handle_one_signal(void* unused) {
  sigsuspend(only(0));
  return (void*)(long)signal_count;
}

PROBE(signals_find_their_thread) {
  handle(SIGUSR1, 0), block(SIGUSR1);
  kill(getpid(), SIGUSR1);
  SHOW(result_of(start(wait_for_signal, NULL)));
  pthread_t thread = start(handle_one_signal, NULL);
  kill(getpid(), SIGUSR1);
  SHOW(result_of(thread));
  thread = start(wait_for_signal, NULL);
  pthread_kill(thread, SIGUSR1);
  SHOW(take(SIGUSR1, 0));
  SHOW(result_of(thread));
  const pid_t child = CHILD(sleep_for_ever());
  SHOW(tgkill(getpid(), child, 0));
  kill(child, SIGKILL);
}

static void* do_nothing(void* unused) { return NULL; }

static void* block_and_wait(void* ends) { return (void*)get(*(int*)ends); }

PROBE(a_signal_outlives_a_thread) {
  block(SIGUSR1);
  const pthread_t thread = start(do_nothing, NULL);
  kill(getpid(), SIGUSR1);
  result_of(thread);
  SHOW(take(SIGUSR1, 0));
}

PROBE(cancellation) {
  PIPE(empty);
  const pthread_t thread = start(block_and_wait, empty);
  usleep(2000), pthread_cancel(thread);
  SHOW(result_of(thread) == (long)PTHREAD_CANCELED);
}

static int read_signal(int file) {
  struct signalfd_siginfo info;
  return read(file, &info, sizeof info) < 0 ? -1 : (int)info.ssi_signo;
}

PROBE(signal_files) {
  block(SIGUSR1), block(SIGCHLD), raise(SIGUSR1);
  const int file = signalfd(-1, only(SIGUSR1), SFD_NONBLOCK);
  SHOW(read_signal(file));
  SHOW(read_signal(file));
  SHOW(signalfd(file, only(SIGCHLD), 0) == file);
  CHILD();
  SHOW(events_of(file, POLLIN, -1));
  SHOW(read_signal(file));
}

DIFFERENCE(inherited_signal_files, "signals") {
  block(SIGUSR1);
  const int file = signalfd(-1, only(SIGUSR1), SFD_NONBLOCK);
  status_of(CHILD(raise(SIGUSR1), SHOW(read_signal(file))));
}

PROBE(futexes) {
  int word = 1;
  const struct timespec brief = time_of(kMs), invalid = {0, -1};
  SHOW(syscall(SYS_futex, &word, FUTEX_WAIT_PRIVATE, 0, NULL));
  SHOW(syscall(SYS_futex, &word, FUTEX_WAIT_PRIVATE, 1, &brief));
  SHOW(syscall(SYS_futex, &word, FUTEX_WAIT_PRIVATE, 1, &invalid));
  SHOW(syscall(SYS_futex, &word, FUTEX_WAIT_BITSET_PRIVATE, 1, &brief, NULL, ~0));
  SHOW(syscall(SYS_futex, &word, FUTEX_WAKE_PRIVATE, 1));
  SHOW(syscall(SYS_futex, &word, FUTEX_CMP_REQUEUE_PRIVATE, 1, 1, &word + 1, 0));
}

PROBE(timed_waits_of_threads) {
  pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
  pthread_cond_t never = PTHREAD_COND_INITIALIZER;
  pthread_mutex_lock(&lock);
  for (clockid_t clock = CLOCK_REALTIME; clock <= CLOCK_MONOTONIC; ++clock) {
    const long end = now(clock) + 2 * kMs;
    const struct timespec deadline = time_of(end);
    SHOW(pthread_cond_clockwait(&never, &lock, clock, &deadline));
    SHOW(now(clock) >= end);
  }
}

static void* shared_page(void) {
  return mmap(NULL, 4096, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
}

PROBE(barrier_of_processes) {
  pthread_barrier_t* barrier = shared_page();
  pthread_barrierattr_t shared;
  pthread_barrierattr_init(&shared);
  pthread_barrierattr_setpshared(&shared, PTHREAD_PROCESS_SHARED);
  pthread_barrier_init(barrier, &shared, 3);
  const pid_t one = CHILD(_exit(-pthread_barrier_wait(barrier)));
  const pid_t other = CHILD(_exit(-pthread_barrier_wait(barrier)));
  const int own = -pthread_barrier_wait(barrier);
  SHOW(own + (status_of(one) + status_of(other)) / 256);
}

DIFFERENCE(death_of_an_owner, "mutexes") {
  pthread_mutex_t* lock = shared_page();
  pthread_mutexattr_t robust;
  pthread_mutexattr_init(&robust);
  pthread_mutexattr_setpshared(&robust, PTHREAD_PROCESS_SHARED);
  pthread_mutexattr_setrobust(&robust, PTHREAD_MUTEX_ROBUST);
  pthread_mutex_init(lock, &robust);
  status_of(CHILD(pthread_mutex_lock(lock)));
  SHOW(pthread_mutex_trylock(lock));
}

DIFFERENCE(inheritance_of_priority, "mutexes") {
  pthread_mutex_t lock;
  pthread_mutexattr_t inheriting;
  pthread_mutexattr_init(&inheriting);
  pthread_mutexattr_setprotocol(&inheriting, PTHREAD_PRIO_INHERIT);
  SHOW(pthread_mutex_init(&lock, &inheriting));
}
