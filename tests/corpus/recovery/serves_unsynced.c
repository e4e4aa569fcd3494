// After a kill, serves data that was written but never synced, and that a power loss takes back.
//   cluster: --nemesis kill,power-loss --cluster set-full.json
#include "tests/corpus/harness/harness.h"

bool reads_often = true;
static int files;

static const char* name(int index) {
  static char text[20];
  sprintf(text, "%d.data", index);
  return text;
}

void recover(void) {
  if (fixed) sync();
  while (load(name(files))) ++files;
  log_file = open_file(name(files), O_APPEND);
  sync_directory();
}
