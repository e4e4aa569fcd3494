// Expects one recv() for each write of the client.
//   cluster: --nemesis none
#include "tests/corpus/harness/harness.h"

void send_request(int link, int number) {
  send_text(link, "HEAD");
  send(link, &number, sizeof number, MSG_NOSIGNAL);
}

int receive_request(int link) {
  int words[2] = {0};
  const ssize_t size = recv(link, words, fixed ? 4 : 8, fixed ? MSG_WAITALL : 0);
  assert(size <= 4);
  return size == 4 && recv(link, words, 4, MSG_WAITALL) == 4 ? words[0] : -1;
}
