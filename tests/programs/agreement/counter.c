// One durable counter with both interfaces, and a client: counter node|server|client MODE.
// agreement_test.py has the meaning of each mode.
#include <fcntl.h>
#include <netdb.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/time.h>
#include <unistd.h>

static const char* mode;
static int file, restarted;
static long total;

static int is(const char* name) { return strcmp(mode, name) == 0; }

static long number_after(const char* line, const char* key) {
  const char* at = strstr(line, key);
  return at == NULL ? 0 : atol(at + strlen(key));
}

static void misbehave(void) {
  if (is("crashes")) exit(1);
  if (is("reports")) fprintf(stderr, "ordain-fact {\"fact\":\"counted\",\"total\":%ld}\n", total);
  if (is("asserts")) {
    dprintf(open(getenv("ANTITHESIS_SDK_LOCAL_OUTPUT"), O_WRONLY | O_APPEND),
            "{\"antithesis_assert\":{\"assert_type\":\"always\",\"message\":\"m\",\"hit\":true,"
            "\"must_hit\":true,\"condition\":false}}\n");
  }
#ifdef __x86_64__
  unsigned noise = 0;
  if (is("random")) __asm__ volatile("rdrand %0" : "=r"(noise));
  if (is("random")) fprintf(stderr, "%u\n", noise);
#endif
}

// Returns the members of the reply, or null.
static const char* answer(const char* request) {
  static char out[80];
  if (strstr(request, "\"init\"")) return "\"type\":\"init_ok\"";
  if (is("hangs") && restarted) return NULL;
  if (strstr(request, "\"add\"")) {
    if (is("read_only") && restarted) return "\"type\":\"error\",\"code\":11";
    if (is("drops_adds") && restarted) return NULL;
    if (!is("forgets") || total == 0) total += number_after(request, "\"delta\":");
    pwrite(file, &total, sizeof total, 0);
    misbehave();
    return "\"type\":\"add_ok\"";
  }
  if (strstr(request, "\"generate\"")) {
    sprintf(out, "\"type\":\"generate_ok\",\"id\":%ld", total += is("skips") ? 2 : 1);
  } else {
    sprintf(out, "\"type\":\"read_ok\",\"value\":%ld", total);
  }
  return out;
}

static void run_node(void) {
  for (char line[999]; fgets(line, sizeof line, stdin);) {
    const char* reply = answer(line);
    if (reply == NULL) continue;
    dprintf(1, "{\"src\":\"n0\",\"dest\":\"c%ld\",\"body\":{%s,\"in_reply_to\":%ld}}\n",
            number_after(line, "\"src\":\"c"), reply, number_after(line, "\"msg_id\":"));
  }
}

static void run_server(const struct addrinfo* address) {
  const int listener = socket(AF_INET, SOCK_STREAM, 0), on = 1;
  setsockopt(listener, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on);
  if (bind(listener, address->ai_addr, address->ai_addrlen) || listen(listener, 99)) exit(2);
  for (;;) {
    FILE* peer = fdopen(accept(listener, NULL, NULL), "r");
    for (char line[99]; fgets(line, sizeof line, peer);) {
      const char* reply = answer(line);
      if (reply != NULL) dprintf(fileno(peer), "%s\n", reply);
    }
    fclose(peer);
  }
}

static void attempt(const struct addrinfo* address, const char* f, const char* more) {
  static FILE* server;
  char line[99];
  dprintf(1, "{\"type\":\"invoke\",\"f\":\"%s\",%s}\n", f, more);
  if (server == NULL) {
    const struct timeval timeout = {1, 0};
    server = fdopen(socket(AF_INET, SOCK_STREAM, 0), "r");
    setsockopt(fileno(server), SOL_SOCKET, SO_RCVTIMEO, &timeout, sizeof timeout);
    connect(fileno(server), address->ai_addr, address->ai_addrlen);
  }
  dprintf(fileno(server), "\"%s\",\"delta\":1\n", f);
  if (!fgets(line, sizeof line, server)) {
    dprintf(1, "{\"type\":\"info\"}\n");
    fclose(server);
    server = NULL;
  } else if (strstr(line, "read_ok")) {
    dprintf(1, "{\"type\":\"ok\",\"value\":%ld}\n", number_after(line, "\"value\":"));
  } else {
    dprintf(1, "{\"type\":\"%s\"}\n", strstr(line, "error") ? "fail" : "ok");
  }
}

int main(int count, char** words) {
  mode = words[count - 1];
  signal(SIGPIPE, SIG_IGN);
  restarted = access("total", F_OK) == 0;
  file = open("total", O_RDWR | O_CREAT, 0600);
  pread(file, &total, sizeof total, 0);
  if (strcmp(words[1], "node") == 0) return run_node(), 0;
  struct addrinfo* address;
  if (getaddrinfo("db1", "7000", &(struct addrinfo){.ai_family = AF_INET}, &address)) return 2;
  if (strcmp(words[1], "server") == 0) run_server(address);
  while (poll(&(struct pollfd){0, POLLIN, 0}, 1, 400) == 0) {
    attempt(address, "add", "\"value\":1");
    attempt(address, "read", "\"value\":null");
  }
  attempt(address, "read", "\"final\":true");
}
