// Moves the log into a snapshot at each start, and does not sync the snapshot.
//   bin: --nemesis power-loss
//   cluster: --nemesis power-loss
#include "tests/corpus/harness/harness.h"

void recover(void) {
  load("snapshot");
  open_log();
  const int file = open_file("snapshot", O_APPEND);
  put_numbers(file);
  if (fixed) fsync(file);
  sync_directory();
  ftruncate(log_file, 0);
}
