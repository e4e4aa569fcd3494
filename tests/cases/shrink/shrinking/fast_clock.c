// A library for LD_PRELOAD under which a minute passes between two readings of the steady clock.
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

int clock_gettime(clockid_t clock, struct timespec* out) {
  static _Atomic long readings;
  const int result = (int)syscall(SYS_clock_gettime, clock, out);
  if (clock == CLOCK_MONOTONIC) out->tv_sec += 60 * ++readings;
  return result;
}
