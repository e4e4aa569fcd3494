// A proxy never repeats a datagram, so its database assumes that each one arrives at most once.
//   cluster: --cluster proxy.json --nemesis delay
#include <stdatomic.h>

#include "tests/corpus/harness/registers/registers.h"

struct Datagram {
  unsigned short id;
  struct Request request;
};

static void* answer_datagrams(void* unused) {
  static bool seen[1 << 16];
  for (const int link = bind_socket(SOCK_DGRAM);;) {
    struct Datagram in;
    struct sockaddr from;
    socklen_t size = sizeof from;
    if (recvfrom(link, &in, sizeof in, 0, &from, &size) < 0 || (fixed && seen[in.id])) continue;
    seen[in.id] = true;
    store(&in.request, in.request.line);
    sendto(link, &in, sizeof in, 0, &from, size);
  }
  return NULL;
}

static void forward(const struct Request* request, char* response) {
  static atomic_ushort ids;
  static _Thread_local int link = -1;
  if (link < 0) link = dial("db1", SOCK_DGRAM, 500);
  struct Datagram out = {++ids, *request}, in = {0};
  send(link, &out, sizeof out, 0);
  while (in.id != out.id && recv(link, &in, sizeof in, 0) > 0) continue;
  strcpy(response, in.id == out.id ? in.request.line : "unknown");
}

int main(int argc, char** argv) {
  if (argc > 2) pthread_create(&(pthread_t){0}, NULL, answer_datagrams, NULL);
  serve(argv[1], forward);
}
