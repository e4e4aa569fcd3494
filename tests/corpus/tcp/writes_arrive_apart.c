// Expects a header and a body, which the client writes separately, in one recv().
//   cluster: --nemesis none
#include "tests/corpus/harness/harness.h"

void send_request(int link, int number) {
  send_text(link, "HEAD");
  send(link, &number, sizeof number, MSG_NOSIGNAL);
}

int receive_request(int link) {
  int words[2] = {0};
  const ssize_t size = recv(link, words, sizeof words, fixed ? MSG_WAITALL : 0);
  assert(fixed || size != 4);
  return size == sizeof words ? words[1] : -1;
}
