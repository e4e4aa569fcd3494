// Usage: client SERVER. It makes the default load of ordain_client.Register, in less CPU time.
#include <poll.h>

#include "tests/corpus/harness/registers/registers.h"

static const char* server;
static int seen[kKeys];

// Performs and prints one operation. Returns whether it succeeded.
static bool operate(const char* verb, int key, int next, bool is_final) {
  static int link = -1;
  const bool reads = strcmp(verb, "get") == 0;
  printf("{\"type\":\"invoke\",\"key\":%d,%s", key, is_final ? "\"final\":true," : "");
  if (reads) {
    puts("\"f\":\"read\"}");
  } else if (strcmp(verb, "put") == 0) {
    printf("\"f\":\"write\",\"value\":%d}\n", next);
  } else {
    printf("\"f\":\"cas\",\"value\":[%d,%d]}\n", seen[key], next);
  }
  char line[kLine], response[kLine];
  sprintf(line, "%s %d %d %d", verb, key, seen[key], next);
  if (!call(&link, server, line, response)) strcpy(response, "unknown");
  if (sscanf(response, "ok %d", &seen[key]) != 1) {
    const bool is_open = !reads && strcmp(response, "unknown") == 0;
    printf("{\"type\":\"%s\",\"error\":\"%s\"}\n", is_open ? "info" : "fail", response);
    return false;
  }
  reads ? printf("{\"type\":\"ok\",\"value\":%s}\n", seen[key] == 0 ? "null" : response + 3)
        : puts("{\"type\":\"ok\"}");
  return true;
}

int main(int argc, char** argv) {
  server = argv[1];
  setlinebuf(stdout);
  srand(atoi(getenv("ORDAIN_SEED")));
  const int first = atoi(getenv("ORDAIN_CLIENT")), step = atoi(getenv("ORDAIN_CLIENTS"));
  for (int next = first; poll(&(struct pollfd){0, POLLIN}, 1, rand() % 200) == 0; next += step) {
    const int key = rand() % kKeys, kind = rand() % 4;
    operate(kind < 2 ? "get" : kind == 2 || seen[key] == 0 ? "put" : "cas", key, next, false);
  }
  for (int key = 0; key < kKeys; ++key) {
    while (!operate("get", key, 0, true)) usleep(100000);
  }
}
