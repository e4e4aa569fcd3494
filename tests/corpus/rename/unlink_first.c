// Removes the old file before it renames the new one.
//   bin: --nemesis process-kill
//   cluster: --nemesis kill
#include "tests/corpus/harness/harness.h"

void recover(void) { load("state"); }

void add(int number) {
  remember(number);
  write_synced("draft");
  if (!fixed) unlink("state");
  rename("draft", "state");
  sync_directory();
}
