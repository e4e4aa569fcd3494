// Does not sync the directory after a rename.
//   bin: --nemesis power-loss
//   cluster: --nemesis power-loss
#include "tests/corpus/harness/harness.h"

void recover(void) { load("state"); }

void add(int number) {
  remember(number);
  write_synced("draft");
  rename("draft", "state");
  if (fixed) sync_directory();
}
