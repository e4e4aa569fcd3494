// A set of numbers in the file "state", and several ways to save it.
// "atomic" and "symlink" are correct. Each other way has one well-known bug.
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static const char* way;
static char numbers[60000];  // "1,2,3"

static int is(const char* name) { return strcmp(way, name) == 0; }

static void sync_and_close(int file) {
  if (fsync(file) != 0 || close(file) != 0) abort();
}

static void write_synced(const char* path) {
  int file = open(path, O_WRONLY | O_CREAT | O_TRUNC, 0644);
  if (write(file, numbers, strlen(numbers)) < 0) abort();
  sync_and_close(file);
}

static void load(void) {
  int file = open("state", O_RDONLY);
  if (file >= 0 && read(file, numbers, sizeof numbers - 1) < 0) abort();
  if (is("rewrite_at_start")) write_synced("state");  // the bug of "overwrite", in the recovery
}

static void add(int number) {
  sprintf(numbers + strlen(numbers), "%s%d", numbers[0] ? "," : "", number);
  static int adds;
  if (is("compact") && ++adds % 10 != 0) {
    int file = open("state", O_WRONLY | O_CREAT, 0644);
    if (write(file, numbers, strlen(numbers)) < 0) abort();
    sync_and_close(file);
  } else if (is("overwrite") || is("compact")) {
    write_synced("state");  // the bug: a crash after the truncation loses everything
  } else if (is("symlink")) {
    char current = 0;
    const char* next = readlink("state", &current, 1) == 1 && current == 'a' ? "b" : "a";
    write_synced(next);
    unlink("draft");
    if (symlink(next, "draft") != 0 || rename("draft", "state") != 0) abort();
  } else {
    write_synced("draft");
    rename("draft", "state");
  }
  sync_and_close(open(".", O_RDONLY));
}
