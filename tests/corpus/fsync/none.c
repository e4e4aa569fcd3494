// Never syncs its log.
//   bin: --nemesis power-loss
//   cluster: --nemesis power-loss
#include "tests/corpus/harness/harness.h"

void add(int number) {
  append(log_file, number);
  if (fixed) fsync(log_file);
}
