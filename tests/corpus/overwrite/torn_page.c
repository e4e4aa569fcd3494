// Overwrites a page in place, as if its sectors reached the disk together. The twin alternates
// between two pages.
//   bin: --nemesis power-loss
//   cluster: --nemesis power-loss
#include "tests/corpus/harness/harness.h"

static struct { int count, numbers[1022], sum; } page;
static int file;

static int sum_of_page(void) {
  int sum = page.count;
  for (int i = 0; i < page.count; ++i) sum += page.numbers[i];
  return sum;
}

void recover(void) {
  file = open_file("pages", 0);
  sync();
  while (read(file, &page, sizeof page) == sizeof page) {
    if (page.sum != sum_of_page()) continue;
    for (int i = 0; i < page.count; ++i) remember(page.numbers[i]);
  }
}

void add(int number) {
  remember(number);
  assert(count * sizeof(int) <= sizeof page.numbers);
  memcpy(page.numbers, numbers, sizeof page.numbers);
  page.count = count;
  page.sum = sum_of_page();
  pwrite(file, &page, sizeof page, fixed ? count % 2 * sizeof page : 0);
  fsync(file);
}
