// Usage: probe server|client SYMPTOM. A client aborts if it sees the symptom of a network fault:
// reset, late, overtaken or duplicated. With "torn", the server aborts at an incomplete record.
#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <netdb.h>
#include <poll.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

static const char* symptom;
static int is(const char* name) { return strcmp(symptom, name) == 0; }
static int is_readable(int file, int ms) { return poll(&(struct pollfd){file, POLLIN}, 1, ms); }

static int open_socket(int type, int is_server) {
  struct addrinfo* to;
  assert(getaddrinfo("db1", "7000", &(struct addrinfo){.ai_family = AF_INET}, &to) == 0);
  const int link = socket(AF_INET, type, 0);
  (is_server ? bind : connect)(link, to->ai_addr, to->ai_addrlen);
  return link;
}

static void run_server(void) {
  const int log = open("log", O_WRONLY | O_CREAT | O_APPEND, 0600);
  assert(lseek(log, 0, SEEK_END) % 100 == 0);
  const int listener = open_socket(SOCK_STREAM, 1), datagrams = open_socket(SOCK_DGRAM, 1);
  listen(listener, 8);
  char record[100] = "";
  if (fork() == 0) {
    struct sockaddr from;
    for (socklen_t size = sizeof from; recvfrom(datagrams, record, 4, 0, &from, &size) > 0;) {
      sendto(datagrams, record, 4, 0, &from, size);
      if (is("torn")) write(log, record, sizeof record), fsync(log);
    }
  }
  for (int link; (link = accept(listener, NULL, NULL)) >= 0; close(link)) {
    while (recv(link, record, 1, 0) > 0) send(link, record, 1, MSG_NOSIGNAL);
  }
}

// A retransmission would arrive within 400 ms.
static void exchange_bytes(void) {
  static int link;
  if (link == 0) link = open_socket(SOCK_STREAM, 0);
  send(link, "x", 1, MSG_NOSIGNAL);
  assert(is_readable(link, 400) || !is("late"));
  if (recv(link, &(char){0}, 1, 0) > 0) return;
  assert(errno != ECONNRESET || !is("reset"));
  close(link);
  link = 0;
}

// A test needs a history. Returns whether the test goes on.
static int pause_in_operation(int step) {
  const char* function = step % 2 == 0 ? "write" : "read";
  printf("{\"type\":\"invoke\",\"f\":\"%s\",\"value\":%d}\n", function, step / 2);
  const int ends = is_readable(0, 50);
  printf("{\"type\":\"ok\",\"value\":%d}\n", step / 2);
  return !ends;
}

static void run_client(void) {
  static char seen[1 << 16];
  const int link = open_socket(SOCK_DGRAM, 0);
  for (int next = 0, newest = 0, number; pause_in_operation(next); ++next) {
    if (!is("torn")) exchange_bytes();
    send(link, &next, 4, 0);
    while (recv(link, &number, 4, MSG_DONTWAIT) > 0) {
      assert(!seen[number] || !is("duplicated"));
      assert(seen[number]++ || number >= newest || !is("overtaken"));
      newest = number;
    }
  }
}

int main(int argc, char** argv) {
  setlinebuf(stdout);
  symptom = argv[2];
  strcmp(argv[1], "server") == 0 ? run_server() : run_client();
}
