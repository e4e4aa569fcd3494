// Signals, pipes and time for the probes of processes.

#include <poll.h>
#include <pthread.h>
#include <signal.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <time.h>
#include <unistd.h>

enum { kMs = 1000000 };
static volatile sig_atomic_t signal_count;
static siginfo_t last_signal;

static inline void note_signal(int number, siginfo_t* info, void* context) {
  last_signal = *info;
  ++signal_count;
}

static inline void handle(int number, int flags) {
  sigaction(number,
            &(struct sigaction){.sa_sigaction = note_signal, .sa_flags = SA_SIGINFO | flags}, NULL);
}

static inline sigset_t* only(int number) {
  static _Thread_local sigset_t set;
  sigemptyset(&set);
  if (number != 0) sigaddset(&set, number);
  return &set;
}

static inline void block(int number) { pthread_sigmask(SIG_BLOCK, only(number), NULL); }
static inline void unblock(int number) { pthread_sigmask(SIG_UNBLOCK, only(number), NULL); }

// Accepts a blocked signal into last_signal, or fails if none arrives in time.
static inline int take(int number, int seconds) {
  return sigtimedwait(only(number), &last_signal, &(struct timespec){seconds, 0});
}

// The signal repeats, so it interrupts a call however late that begins. 0 stops it.
static inline void interrupt_every(int milliseconds) {
  const struct timeval period = {0, milliseconds * 1000};
  handle(SIGALRM, 0);
  setitimer(ITIMER_REAL, &(struct itimerval){period, period}, NULL);
}

static inline long now(clockid_t clock) {
  struct timespec time;
  clock_gettime(clock, &time);
  return time.tv_sec * 1000 * kMs + time.tv_nsec;
}

static inline struct timespec time_of(long nanoseconds) {
  return (struct timespec){nanoseconds / (1000 * kMs), nanoseconds % (1000 * kMs)};
}

static inline int events_of(int file, short wanted, int milliseconds) {
  struct pollfd entry = {file, wanted};
  return poll(&entry, 1, milliseconds) < 0 ? -1 : entry.revents;
}

static inline int put(int file, long value) { return write(file, &value, sizeof value); }

// Returns 0 at the end of the file.
static inline long get(int file) {
  long value = 0;
  return read(file, &value, sizeof value) < 0 ? -1 : value;
}

static inline pthread_t start(void* (*work)(void*), void* argument) {
  pthread_t thread;
  pthread_create(&thread, NULL, work, argument);
  return thread;
}

static inline long result_of(pthread_t thread) {
  void* result;
  pthread_join(thread, &result);
  return (long)result;
}

static inline void sleep_for_ever(void) {
  for (;;) pause();
}

#define PIPE(name) \
  int name[2];     \
  pipe(name)
#define SHELL(line) execl("/bin/sh", "sh", "-c", line, NULL)
