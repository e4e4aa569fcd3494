// Treats an incomplete last record as corruption, and refuses to start.
//   bin: --nemesis process-kill
//   cluster: --nemesis kill
#include "tests/corpus/harness/harness.h"

enum { kHeader = -7 };

void recover(void) {
  log_file = open_file("log", O_APPEND);
  sync_directory();
  FILE* file = fopen("log", "r");
  int record[2];
  while (fread(record, sizeof record, 1, file) == 1 && record[0] == kHeader && record[1] > 0) {
    remember(record[1]);
  }
  if (fixed) ftruncate(log_file, count * sizeof record);
  assert(lseek(log_file, 0, SEEK_END) == count * sizeof record);
}

void add(int number) {
  append(log_file, kHeader);
  append_synced(number);
}
