// Counts a record in the index before the log has it.
//   bin: --nemesis process-kill
//   cluster: --nemesis kill
#include "tests/corpus/harness/harness.h"

static int index_file;

void recover(void) {
  index_file = open_file("index", 0);
  open_log();
  int indexed = 0;
  read(index_file, &indexed, sizeof indexed);
  assert(indexed <= count);
}

void add(int number) {
  if (fixed) append_synced(number);
  pwrite(index_file, &(int){count + 1}, sizeof(int), 0);
  if (!fixed) append_synced(number);
  fsync(index_file);
}
