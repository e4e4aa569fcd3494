// Expects a send() that does not block to take a whole reply of 100,000 bytes.
//   cluster: --nemesis none
#include "tests/corpus/harness/harness.h"

void send_reply(int link, const char* line) {
  static char padded[kLongestLine];
  const int size = sprintf(padded, "%*s", strcmp(line, "[]\n") == 0 ? 0 : 100000, line);
  const ssize_t sent = send(link, padded, size, MSG_DONTWAIT | MSG_NOSIGNAL);
  if (sent < 0 || sent == size) return;
  assert(fixed);
  send_text(link, padded + sent);
}
