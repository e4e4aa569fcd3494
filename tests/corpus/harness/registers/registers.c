#include "tests/corpus/harness/registers/registers.h"

#include <assert.h>
#include <netdb.h>
#include <stdint.h>

bool fixed;
static Handler* handle;

struct Request parse(const char* line) {
  struct Request out;
  strcpy(out.line, line);
  assert(sscanf(line, "%3s %d %d %d", out.verb, &out.key, &out.old, &out.next) == 4);
  return out;
}

bool is_read(const struct Request* request) { return strcmp(request->verb, "get") == 0; }

int apply(const struct Request* request, int value, char* response) {
  if (strcmp(request->verb, "cas") == 0 && value != request->old) {
    strcpy(response, "mismatch");
    return value;
  }
  if (!is_read(request)) value = request->next;
  sprintf(response, "ok %d", value);
  return value;
}

void store(const struct Request* request, char* response) {
  static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
  static int values[kKeys];
  pthread_mutex_lock(&lock);
  values[request->key] = apply(request, values[request->key], response);
  pthread_mutex_unlock(&lock);
}

int bind_socket(int type) {
  const struct sockaddr_in address = {AF_INET, htons(7000)};
  const int link = socket(AF_INET, type, 0);
  assert(bind(link, (const void*)&address, sizeof address) == 0);
  return link;
}

int dial(const char* host, int type, int timeout_ms) {
  struct addrinfo* found;
  assert(getaddrinfo(host, "7000", &(struct addrinfo){.ai_family = AF_INET}, &found) == 0);
  const struct timeval timeout = {timeout_ms / 1000, timeout_ms % 1000 * 1000};
  int link = socket(AF_INET, type, 0);
  setsockopt(link, SOL_SOCKET, SO_RCVTIMEO, &timeout, sizeof timeout);
  setsockopt(link, SOL_SOCKET, SO_SNDTIMEO, &timeout, sizeof timeout);
  if (connect(link, found->ai_addr, found->ai_addrlen) != 0) close(link), link = -1;
  freeaddrinfo(found);
  return link;
}

static void write_line(int link, const char* text) {
  char line[kLine + 1];
  send(link, line, sprintf(line, "%s\n", text), MSG_NOSIGNAL);
}

// A connection has at most one line in flight.
static bool read_line(int link, char* line) {
  for (ssize_t size = 0, more; (more = recv(link, line + size, kLine - size, 0)) > 0;) {
    size += more;
    if (line[size - 1] != '\n') continue;
    line[size - 1] = 0;
    return true;
  }
  return false;
}

bool call(int* link, const char* host, const char* line, char* response) {
  if (*link < 0 && (*link = dial(host, SOCK_STREAM, 1000)) < 0) return false;
  write_line(*link, line);
  if (read_line(*link, response)) return true;
  close(*link);
  *link = -1;
  return false;
}

static void* converse(void* argument) {
  const int link = (intptr_t)argument;
  for (char line[kLine], response[kLine]; read_line(link, line); write_line(link, response)) {
    const struct Request request = parse(line);
    handle(&request, response);
  }
  close(link);
  return NULL;
}

void serve(const char* version, Handler* handler) {
  fixed = strcmp(version, "fixed") == 0;
  handle = handler;
  const int listener = bind_socket(SOCK_STREAM);
  assert(listen(listener, 64) == 0);
  for (pthread_t thread;; pthread_detach(thread)) {
    const intptr_t link = accept(listener, NULL, NULL);
    assert(pthread_create(&thread, NULL, converse, (void*)link) == 0);
  }
}
