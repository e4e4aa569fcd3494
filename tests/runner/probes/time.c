// Clocks, sleeps and timers.
#include <sys/epoll.h>
#include <sys/mman.h>
#include <sys/timerfd.h>

#include "common.inc"
#include "probe.inc"

static long after_readings(int count) {
  while (--count > 0) now(CLOCK_MONOTONIC);
  return now(CLOCK_MONOTONIC);
}

static long ask_the_kernel(void) {
  struct timespec time;
  syscall(SYS_clock_gettime, CLOCK_MONOTONIC, &time);
  return time.tv_sec * 1000 * kMs + time.tv_nsec;
}

PROBE(one_clock_for_two_processes) {
  PIPE(request);
  PIPE(reply);
  CHILD(close(request[1]); for (long count; (count = get(request[0])) != 0;)
            put(reply[1], count % 2 ? ask_the_kernel() : after_readings(count)));
  int disorders = 0;
  for (int round = 1; round <= 40; ++round) {
    const long before = after_readings(round * 7 % 50);
    put(request[1], round);
    const long stamp = get(reply[0]);
    disorders += stamp < before || now(CLOCK_MONOTONIC) < stamp;
  }
  SHOW(disorders);
}

PROBE(one_clock_without_system_calls) {
  _Atomic long* latest = mmap(NULL, 16, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
  const pid_t child = fork();
  for (int round = 0; round < 3000; ++round) {
    const long known = latest[0], reading = now(CLOCK_MONOTONIC);
    latest[1] += reading < known;
    latest[0] = reading;
  }
  if (child != 0) SHOW(status_of(child) + latest[1]);
}

PROBE(one_clock_across_exit) {
  PIPE(stamps);
  int disorders = 0;
  for (int round = 0; round < 8; ++round) {
    status_of(CHILD(put(stamps[1], after_readings(20)), raise(round % 2 ? SIGKILL : 0)));
    disorders += get(stamps[0]) > now(CLOCK_MONOTONIC);
  }
  SHOW(disorders);
}

__attribute__((constructor)) static void compare_after_exec(void) {
  if (getenv("READING") != NULL) _exit(now(CLOCK_MONOTONIC) < atol(getenv("READING")));
}

// A delay at one of the dynamic loader's calls hides a step back, so there are several rounds.
PROBE(one_clock_across_exec) {
  char text[32], *variables[] = {text, NULL};
  int disorders = 0;
  for (int round = 0; round < 12; ++round) {
    disorders +=
        0 != status_of(CHILD(sprintf(text, "READING=%ld", after_readings(20)),
                             execle("/proc/self/exe", "probes", NULL, variables), abort()));
  }
  SHOW(disorders);
}

PROBE(clocks_agree) {
  struct timeval day;
  const long before = now(CLOCK_REALTIME);
  gettimeofday(&day, NULL);
  const long microseconds = day.tv_sec * 1000000 + day.tv_usec;
  SHOW(before / 1000 <= microseconds && microseconds <= now(CLOCK_REALTIME) / 1000);
  const long monotonic = now(CLOCK_MONOTONIC);
  SHOW(now(CLOCK_BOOTTIME) >= monotonic);
  SHOW(clock_gettime(99, &(struct timespec){0}));
  SHOW(clock_getres(99, &(struct timespec){0}));
}

PROBE(sleeps_are_never_short) {
  long end = after_readings(30) + kMs;
  SHOW(usleep(1000) == 0 && now(CLOCK_MONOTONIC) >= end);
  end = after_readings(30) + kMs;
  SHOW(poll(NULL, 0, 1) == 0 && now(CLOCK_MONOTONIC) >= end);
  const struct timespec deadline = time_of(end = now(CLOCK_REALTIME) + kMs);
  SHOW(clock_nanosleep(CLOCK_REALTIME, TIMER_ABSTIME, &deadline, NULL));
  SHOW(now(CLOCK_REALTIME) >= end);
  SHOW(nanosleep(&(struct timespec){0, 1000 * kMs}, NULL));
}

PROBE(alarms) {
  struct itimerval left;
  alarm(1000);
  status_of(CHILD(SHOW(alarm(0))));
  SHOW(alarm(0) > 900);
  block(SIGALRM), ualarm(1000, 0);
  SHOW(take(SIGALRM, 30));
  SHOW(last_signal.si_code);
  SHOW(getitimer(ITIMER_REAL, &left) + left.it_value.tv_usec);
  SHOW(setitimer(ITIMER_REAL, &(struct itimerval){{0, 0}, {0, 1000000}}, NULL));
}

static struct itimerspec* after(long first, long period) {
  static struct itimerspec setting;
  setting = (struct itimerspec){time_of(period), time_of(first)};
  return &setting;
}

static timer_t start_timer(long first, long period) {
  timer_t timer;
  block(SIGUSR1);
  timer_create(CLOCK_MONOTONIC,
               &(struct sigevent){.sigev_signo = SIGUSR1, .sigev_value.sival_int = 7}, &timer);
  timer_settime(timer, 0, after(first, period), NULL);
  return timer;
}

PROBE(timers) {
  const timer_t timer = start_timer(kMs, 0);
  SHOW(take(SIGUSR1, 30));
  SAY("%d %d", last_signal.si_code, last_signal.si_value.sival_int);
  status_of(CHILD(SHOW(timer_gettime(timer, after(0, 0)))));
  SHOW(timer_delete(timer));
  SHOW(timer_gettime(timer, after(0, 0)));
}

DIFFERENCE(overruns, "timers") {
  const timer_t timer = start_timer(kMs, kMs);
  usleep(5000), take(SIGUSR1, 30);
  SHOW(timer_getoverrun(timer) > 0);
}

static int timer_file(long first, long period) {
  const int file = timerfd_create(CLOCK_MONOTONIC, 0);
  timerfd_settime(file, 0, after(first, period), NULL);
  return file;
}

PROBE(timer_files) {
  const int file = timer_file(kMs, kMs);
  usleep(5000);
  SHOW(get(file) >= 5);
  SHOW(events_of(file, POLLIN, -1));
  timerfd_settime(file, 0, after(0, 0), NULL);
  SHOW(events_of(file, POLLIN, 2));
  timerfd_settime(file, TFD_TIMER_ABSTIME, after(1, 0), NULL);
  SHOW(get(file));
  SHOW(timerfd_gettime(1, after(0, 0)));
  close(file);
  SHOW(timerfd_gettime(file, after(0, 0)));
  SHOW(timerfd_create(99, 0));
}

PROBE(duplicated_timer_files) {
  const int file = timer_file(5 * kMs, 0), copy = dup(file);
  close(file);
  SHOW(timer_file(0, 0) == file);
  SHOW(get(copy));
  SHOW(timerfd_settime(dup(copy), 0, after(kMs, 0), NULL));
  SHOW(get(copy));
  SHOW(events_of(file, POLLIN, 0));
}

PROBE(inherited_timer_files) {
  PIPE(go);
  int file = timer_file(0, 0);
  SHOW(status_of(CHILD(_exit(timerfd_settime(file, 0, after(kMs, 0), NULL)))));
  SHOW(get(file));
  file = timer_file(5 * kMs, 0);
  const pid_t child = CHILD(alarm(30), _exit(get(file)));
  close(file);
  SHOW(status_of(child));
  status_of(CHILD(file = timer_file(5 * kMs, 0), CHILD(put(go[1], get(file)))));
  SHOW(get(go[0]));
}

PROBE(closed_timer_files_leave_epoll) {
  struct epoll_event event = {EPOLLIN};
  const int epoll = epoll_create1(0), file = timer_file(kMs, kMs), copy = dup(file);
  epoll_ctl(epoll, EPOLL_CTL_ADD, file, &event);
  close(file);
  SHOW(epoll_wait(epoll, &event, 1, 30000));
  close(copy);
  SHOW(epoll_wait(epoll, &event, 1, 3));
}
