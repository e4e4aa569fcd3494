// Writes the log and then the index, with no sync between them to keep that order.
//   bin: --nemesis power-loss
//   cluster: --nemesis power-loss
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
  append(log_file, number);
  if (fixed) fsync(log_file);
  pwrite(index_file, &(int){count + 1}, sizeof(int), 0);
  if (!fixed) fsync(log_file);
  fsync(index_file);
}
