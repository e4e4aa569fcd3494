// Replies between the write and the sync.
//   bin: --nemesis power-loss
//   cluster: --nemesis power-loss
#include "tests/corpus/harness/harness.h"

void add(int number) {
  append(log_file, number);
  if (!fixed) acknowledge();
  fsync(log_file);
}
