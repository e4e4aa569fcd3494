// Syncs the name of each new file, but not its contents.
//   bin: --nemesis power-loss
//   cluster: --nemesis power-loss
#include "tests/corpus/harness/harness.h"

static int files;

static const char* name(int index) {
  static char text[20];
  sprintf(text, "%d.data", index);
  return text;
}

void recover(void) {
  while (load(name(files))) ++files;
}

void add(int number) {
  const int file = open_file("draft", O_TRUNC);
  append(file, number);
  if (fixed) fsync(file);
  close(file);
  rename("draft", name(files++));
  sync_directory();
}
