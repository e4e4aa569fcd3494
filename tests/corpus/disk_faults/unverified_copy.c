// Keeps each number twice, with a checksum, but reads only the first copy and never verifies it.
//   bin: --nemesis bitflip
//   cluster: --nemesis bitflip
#include "tests/corpus/harness/harness.h"

struct Record {
  int number, checksum, copy;
};

static void put_record(int file, int number) {
  put(file, &(struct Record){number, ~number, number}, sizeof(struct Record));
}

// Returns the number on which two fields agree, or 0 if a power loss has torn or zeroed the record.
static int verified(struct Record record) {
  if (record.number == ~record.checksum || record.number == record.copy) return record.number;
  return record.copy == ~record.checksum ? record.copy : 0;
}

// Rewrites the log, so that damage does not accumulate.
void recover(void) {
  const int old = open_file("log", 0);
  for (struct Record record; read(old, &record, sizeof record) == sizeof record;) {
    const int number = fixed ? verified(record) : record.number;
    if (number != 0) remember(number);
  }
  close(old);
  log_file = open_file("draft", O_TRUNC);
  for (int i = 0; i < count; ++i) put_record(log_file, numbers[i]);
  assert(fsync(log_file) == 0 && rename("draft", "log") == 0);
  sync_directory();
}

void add(int number) {
  put_record(log_file, number);
  fsync(log_file);
}
