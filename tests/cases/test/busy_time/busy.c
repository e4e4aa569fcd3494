// Usage: busy MODE COUNT. Most modes print the milliseconds that their work has taken.
#include <pthread.h>
#include <sched.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

static long milliseconds(void) {
  struct timespec now;
  clock_gettime(CLOCK_MONOTONIC, &now);
  return now.tv_sec * 1000 + now.tv_nsec / 1000000;
}

static void make_calls(long count) {
  while (count-- > 0) sched_getscheduler(0);
}

static void* watch_clock(void* unused) {
  for (;;) milliseconds();
  return unused;
}

// Sleeps often beside a busy thread, and does a little work after each sleep.
static void tick(long count) {
  pthread_t thread;
  pthread_create(&thread, 0, watch_clock, 0);
  while (count-- > 0) {
    usleep(10000);
    for (int reading = 0; reading < 50; ++reading) milliseconds();
  }
}

// Polls with very short sleeps, as the workers of a runtime do.
static void* poll_forever(void* unused) {
  for (;;) usleep(3);
  return unused;
}

static void spin_forever(void) {
  for (;;) {
  }
}

int main(int argc, char** argv) {
  const char* mode = argv[1];
  const long count = atol(argv[argc - 1]), start = milliseconds();
  if (strcmp(mode, "no_timer") != 0 && strcmp(mode, "spins") != 0) alarm(600);
  if (strcmp(mode, "spins") == 0) spin_forever();
  if (strcmp(mode, "ticks") == 0) tick(count);
  pthread_t poller;
  if (strcmp(mode, "polls") == 0) pthread_create(&poller, 0, poll_forever, 0);
  if (strcmp(mode, "idles") == 0 || strcmp(mode, "polls") == 0) make_calls(count), usleep(1000);
  if (strcmp(mode, "ticks") != 0) make_calls(count);
  printf("took %ld\n", milliseconds() - start);
}
