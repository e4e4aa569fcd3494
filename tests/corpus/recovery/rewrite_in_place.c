// Compacts its log in place at each start.
//   bin: --nemesis process-kill
//   cluster: --nemesis kill
#include "tests/corpus/harness/harness.h"

void recover(void) {
  load("log");
  fixed ? replace("log") : write_synced("log");
  open_log();
}
