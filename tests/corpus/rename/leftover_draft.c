// Creates its temporary file exclusively, although a crash can leave one behind.
//   bin: --nemesis process-kill
//   cluster: --nemesis kill
#include "tests/corpus/harness/harness.h"

void recover(void) { load("state"); }

void add(int number) {
  remember(number);
  const int file = open_file("draft", fixed ? O_TRUNC : O_EXCL);
  put_numbers(file);
  sync_and_close(file);
  rename("draft", "state");
  sync_directory();
}
