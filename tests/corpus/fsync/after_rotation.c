// Starts a new segment of the log between a write and its sync, and so syncs the wrong file.
//   bin: --nemesis power-loss
//   cluster: --nemesis power-loss
#include "tests/corpus/harness/harness.h"

static int files;

static const char* name(int index) {
  static char text[20];
  sprintf(text, "%d.data", index);
  return text;
}

static void rotate(void) {
  log_file = open_file(name(files++), O_APPEND);
  sync_directory();
}

void recover(void) {
  while (load(name(files))) ++files;
  rotate();
}

void add(int number) {
  append(log_file, number);
  if (count % 8 == 7) {
    if (fixed) fsync(log_file);
    close(log_file);
    rotate();
  }
  fsync(log_file);
}
