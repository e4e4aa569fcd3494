// Moves the old file to a backup, which the recovery does not read.
//   bin: --nemesis process-kill
//   cluster: --nemesis kill
#include "tests/corpus/harness/harness.h"

void recover(void) {
  if (!load("state") && fixed) load("backup");
}

void add(int number) {
  remember(number);
  write_synced("draft");
  rename("state", "backup");
  rename("draft", "state");
  sync_directory();
}
