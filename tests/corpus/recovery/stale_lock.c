// Takes the existence of a file for a lock, which a crash does not release.
//   bin: --nemesis process-kill
//   cluster: --nemesis kill
#include "tests/corpus/harness/harness.h"

void recover(void) {
  assert(lockf(open_file("lock", fixed ? 0 : O_EXCL), F_TLOCK, 0) == 0);
  open_log();
}
