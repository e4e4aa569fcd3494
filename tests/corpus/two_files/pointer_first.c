// Points a link at the next file before it has written that file.
//   bin: --nemesis process-kill
//   cluster: --nemesis kill
#include "tests/corpus/harness/harness.h"

void recover(void) {
  sync_directory();
  load("current");
}

void add(int number) {
  remember(number);
  char current = 0;
  readlink("current", &current, 1);
  const char* next = current == 'a' ? "b" : "a";
  if (fixed) write_synced(next);
  unlink("draft");
  symlink(next, "draft");
  rename("draft", "current");
  if (!fixed) write_synced(next);
  sync_directory();
}
