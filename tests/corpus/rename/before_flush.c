// Renames the new file while its contents are still in a buffer of the process.
//   bin: --nemesis process-kill
//   cluster: --nemesis kill
#include "tests/corpus/harness/harness.h"

void recover(void) { load("state"); }

void add(int number) {
  remember(number);
  FILE* file = fopen("draft", "w");
  fwrite(numbers, sizeof(int), count, file);
  if (!fixed) rename("draft", "state");
  fflush(file);
  fsync(fileno(file));
  fclose(file);
  if (fixed) rename("draft", "state");
  sync_directory();
}
