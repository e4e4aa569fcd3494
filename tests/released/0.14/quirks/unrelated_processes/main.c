// The bug: the clock chooses a number of shares, which can be 0.
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

int main(void) {
  struct timespec now;
  const pid_t child = fork();
  wait(0);
  for (int i = 0; i < 10; ++i) clock_gettime(CLOCK_MONOTONIC, &now);
  return child != 0 && now.tv_nsec / 1000 % 8 == 0;
}
