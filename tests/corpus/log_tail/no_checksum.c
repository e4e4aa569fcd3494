// Trusts a record in a preallocated log if its header is there, although its other sector may not
// be.
//   bin: --nemesis power-loss
//   cluster: --nemesis power-loss
#include "tests/corpus/harness/harness.h"

static struct { int checksum, padding[254], number; } record;

void recover(void) {
  log_file = open_file("log", 0);
  posix_fallocate(log_file, 0, kMostNumbers * sizeof record);
  sync();
  while (read(log_file, &record, sizeof record) > 0 && record.checksum != 0) {
    if (fixed && record.checksum != ~record.number) break;
    remember(record.number);
  }
}

void add(int number) {
  record.checksum = ~number;
  record.number = number;
  pwrite(log_file, &record, sizeof record, count * sizeof record);
  fdatasync(log_file);
}
