// Takes the result of one recv() for a whole line of 100 bytes.
//   cluster: --nemesis none
#include "tests/corpus/harness/harness.h"

static char line[kLongestLine];

void send_request(int link, int number) {
  sprintf(line, "%99d\n", number);
  send_text(link, line);
}

int receive_request(int link) {
  if (fixed) return receive_line(link, line) ? atoi(line) : -1;
  const ssize_t size = recv(link, line, 100, 0);
  if (size <= 0) return -1;
  assert(line[size - 1] == '\n');
  return atoi(line);
}
