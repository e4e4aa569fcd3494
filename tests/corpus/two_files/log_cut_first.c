// Empties the log before the snapshot that replaces it exists.
//   bin: --nemesis process-kill
//   cluster: --nemesis kill
#include "tests/corpus/harness/harness.h"

void recover(void) {
  load("snapshot");
  open_log();
}

void add(int number) {
  remember(number);
  append_synced(number);
  if (count % 8 != 0) return;
  if (fixed) replace("snapshot");
  ftruncate(log_file, 0);
  if (!fixed) replace("snapshot");
}
