// Appends behind an incomplete record, at which the next recovery stops reading.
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
}

void add(int number) {
  append(log_file, kHeader);
  append_synced(number);
}
