// Logs a random number, and then runs its arguments.
#include <unistd.h>

#include <cstdio>
#ifndef UNASKED
#include <random>
#endif

int main(int /*count*/, char** arguments) {
  unsigned number = 0;
#ifdef UNASKED
  while (__builtin_ia32_rdrand32_step(&number) == 0) continue;
#else
  number = std::random_device{}();
#endif
  std::fprintf(stderr, "%u\n", number);
  return execv(arguments[1], arguments + 1);
}
