// Overwrites a text in place, and removes the rest of a longer old text afterwards.
//   bin: --nemesis process-kill
//   cluster: --nemesis kill
#include "tests/corpus/harness/harness.h"

void recover(void) {
  char text[20] = "";
  const int file = open_file("status", 0);
  if (read(file, text, sizeof text - 1) > 0) assert(strchr(text, ';')[1] == 0);
  open_log();
}

void add(int number) {
  append_synced(number);
  const char* text = count % 2 == 0 ? "even count;" : "odd;";
  const int file = open_file(fixed ? "draft" : "status", 0);
  put(file, text, strlen(text));
  ftruncate(file, strlen(text));
  sync_and_close(file);
  if (fixed) rename("draft", "status");
}
