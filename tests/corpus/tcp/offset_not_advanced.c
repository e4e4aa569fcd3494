// Reads until it has 4,000 bytes, but stores each part at the start of the buffer.
//   cluster: --nemesis none
#include "tests/corpus/harness/harness.h"

static char line[kLongestLine];

void send_request(int link, int number) {
  sprintf(line, "%3999d\n", number);
  send_text(link, line);
}

int receive_request(int link) {
  for (ssize_t size = 0, more; size < 4000; size += more) {
    more = recv(link, line + (fixed ? size : 0), 4000 - size, 0);
    if (more <= 0) return -1;
  }
  return atoi(line);
}
