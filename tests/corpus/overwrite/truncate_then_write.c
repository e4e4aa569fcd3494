// Truncates its only file before it writes the new contents.
//   bin: --nemesis process-kill
//   cluster: --nemesis kill
#include "tests/corpus/harness/harness.h"

void recover(void) { load("state"); }

void add(int number) {
  remember(number);
  fixed ? replace("state") : write_synced("state");
}
