// Shows a number to readers while another thread is still syncing it.
//   cluster: --nemesis power-loss --cluster set-full.json
#include "tests/corpus/harness/harness.h"

bool is_concurrent = true, reads_often = true;

void recover(void) {
  open_log();
  fsync(log_file);
}

void add(int number) {
  append(log_file, number);
  if (!fixed) remember(number);
  pthread_mutex_unlock(&lock);
  fsync(log_file);
  pthread_mutex_lock(&lock);
}
