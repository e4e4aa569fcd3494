// Syncs the log before it flushes the buffer of the process.
//   bin: --nemesis power-loss
//   cluster: --nemesis power-loss
#include "tests/corpus/harness/harness.h"

void add(int number) {
  static FILE* file;
  if (file == NULL) file = fdopen(log_file, "a");
  fwrite(&number, sizeof number, 1, file);
  if (fixed) fflush(file);
  fsync(log_file);
  fflush(file);
}
