// Removes the log after replaying it, before it has saved the result.
//   bin: --nemesis process-kill
//   cluster: --nemesis kill
#include "tests/corpus/harness/harness.h"

void recover(void) {
  load("snapshot");
  load("log");
  write_synced("draft");
  if (!fixed) unlink("log");
  rename("draft", "snapshot");
  sync_directory();
  if (fixed) unlink("log");
  open_log();
}
