// Stores to a mapped file, and calls msync() with MS_ASYNC, which does nothing.
//   bin: --nemesis power-loss
//   cluster: --nemesis power-loss
#include <sys/mman.h>

#include "tests/corpus/harness/harness.h"

static int* slots;

void recover(void) {
  open_log();
  ftruncate(log_file, sizeof numbers);
  fsync(log_file);
  slots = mmap(NULL, sizeof numbers, PROT_READ | PROT_WRITE, MAP_SHARED, log_file, 0);
}

void add(int number) {
  slots[count] = number;
  msync(slots, sizeof numbers, fixed ? MS_SYNC : MS_ASYNC);
}
