// Replies before it writes.
//   bin: --nemesis process-kill
//   cluster: --nemesis kill
#include "tests/corpus/harness/harness.h"

void add(int number) {
  if (!fixed) acknowledge();
  append_synced(number);
}
