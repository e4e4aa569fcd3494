// The TCP server and its client. A client keeps its connection, and has one request in flight.
#include <arpa/inet.h>
#include <poll.h>
#include <time.h>

#include "tests/corpus/harness/harness.h"

enum { kPort = 7000, kMostLinks = 100, kPauseMilliseconds = 500 };

static char received[kLongestLine];

void reuse_address(int listener) {
  setsockopt(listener, SOL_SOCKET, SO_REUSEADDR, &(int){1}, sizeof(int));
}

void bind_port(int listener) {
  const struct sockaddr_in address = {AF_INET, htons(kPort)};
  if (bind(listener, (const void*)&address, sizeof address) != 0) perror("bind"), exit(1);
}

void send_text(int link, const char* text) { send(link, text, strlen(text), MSG_NOSIGNAL); }

bool receive_line(int link, char* line) {
  for (ssize_t size = 0, more; (more = recv(link, line + size, kLongestLine - 1 - size, 0)) > 0;) {
    line[size += more] = 0;
    if (line[size - 1] == '\n') return true;
  }
  return false;
}

__attribute__((weak)) bool reads_often;

__attribute__((weak)) void bind_listener(int listener) {
  reuse_address(listener);
  bind_port(listener);
}

__attribute__((weak)) void send_request(int link, int number) {
  char line[20];
  sprintf(line, "%d\n", number);
  send_text(link, line);
}

__attribute__((weak)) int receive_request(int link) {
  return receive_line(link, received) ? atoi(received) : -1;
}

__attribute__((weak)) void send_reply(int link, const char* line) { send_text(link, line); }

static void reply(const struct Request* request, const char* list) {
  static char line[kLongestLine];
  sprintf(line, "%s\n", list);
  send_reply(request->peer, line);
}

// An ended connection keeps its descriptor, because a thread may still reply on it.
void run_server(void) {
  const int listener = socket(AF_INET, SOCK_STREAM, 0);
  bind_listener(listener);
  assert(listen(listener, 8) == 0);
  struct pollfd links[kMostLinks] = {{listener, POLLIN}};
  for (int used = 1; poll(links, used, -1) > 0;) {
    for (int i = used - 1; i > 0; --i) {
      if (links[i].revents == 0) continue;
      const int number = receive_request(links[i].fd);
      if (number < 0) links[i] = links[--used];
      if (number >= 0) handle((struct Request){number, links[i].fd, 0, reply});
    }
    assert(used < kMostLinks);
    if (links[0].revents != 0)
      links[used++] = (struct pollfd){accept(listener, NULL, NULL), POLLIN};
  }
}

static int connect_to(const char* server) {
  const struct sockaddr_in address = {AF_INET, htons(kPort), {inet_addr(server)}};
  const struct timeval timeout = {0, 500000};
  const int link = socket(AF_INET, SOCK_STREAM, 0);
  setsockopt(link, SOL_SOCKET, SO_RCVTIMEO, &timeout, sizeof timeout);
  setsockopt(link, SOL_SOCKET, SO_SNDTIMEO, &timeout, sizeof timeout);
  if (connect(link, (const void*)&address, sizeof address) == 0) return link;
  close(link);
  return -1;
}

// Performs and prints one operation, with the additional JSON keys. Returns whether it succeeded.
static bool operate(const char* server, int number, const char* keys) {
  static int link = -1;
  if (link < 0 && (link = connect_to(server)) < 0) return false;
  number == 0 ? printf("{\"type\":\"invoke\",\"f\":\"read\"%s}\n", keys)
              : printf("{\"type\":\"invoke\",\"f\":\"add\",\"value\":%d}\n", number - 1);
  send_request(link, number);
  if (!receive_line(link, received)) {
    puts("{\"type\":\"info\"}");
    close(link);
    link = -1;
    return false;
  }
  number == 0 ? printf("{\"type\":\"ok\",\"value\":%s%s}\n", strtok(received, " \n"), keys)
              : puts("{\"type\":\"ok\"}");
  return true;
}

// The requests to a concurrent server come in bursts, which overlap them at a low average rate.
static int next_pause(void) {
  if (!is_concurrent) return rand() % (2 * kPauseMilliseconds);
  struct timespec now;
  clock_gettime(CLOCK_REALTIME, &now);
  return kPauseMilliseconds - now.tv_nsec / 1000000 % kPauseMilliseconds + rand() % 5;
}

void run_client(const char* server) {
  const int first = atoi(getenv("ORDAIN_CLIENT")), step = atoi(getenv("ORDAIN_CLIENTS"));
  srand(atoi(getenv("ORDAIN_SEED")));
  for (int number = first; poll(&(struct pollfd){0, POLLIN}, 1, next_pause()) == 0;
       number += step) {
    operate(server, reads_often && first == 1 ? 0 : number, "");
  }
  while (!operate(server, 0, ",\"final\":true")) usleep(100000);
}
