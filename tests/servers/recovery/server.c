// A correct store of registers, until a restart breaks it as its arguments say. It speaks HTTP
// ("PUT /KEY/VALUE") and RESP. A server other than 0 keeps its data in server 0.
//
// Usage: server NUMBER TOPOLOGY OTHERS MANNER FUNCTIONS KEYS SECONDS; see ../recovery_test.py.
#define _GNU_SOURCE
#include <fcntl.h>
#include <netinet/in.h>
#include <pthread.h>
#include <signal.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

enum { kKeys = 3, kLeaderKey = kKeys, kFirstPort = 7000 };
enum { kFailed = -1, kNotMine = -2, kBroken = -3, kHang = -4, kClose = -5 };

static int number, data;
static const char *topology, *others, *manner, *functions, *keys;
static time_t broken_until;
static long at_restart[kKeys];

static bool is(const char* a, const char* b) { return strcmp(a, b) == 0; }

static struct sockaddr_in address_of(int server) {
  return (struct sockaddr_in){AF_INET, htons(kFirstPort + server), {htonl(INADDR_LOOPBACK)}, {0}};
}

// Writes the value, or reads if it is 0.
static long access_data(int key, long value) {
  if (number == 0) {
    const off_t place = key * sizeof value;
    const ssize_t done = value ? pwrite(data, &value, sizeof value, place)
                               : pread(data, &value, sizeof value, place);
    return done < 0 ? kFailed : value;
  }
  const struct sockaddr_in store = address_of(0);
  const int link = socket(AF_INET, SOCK_STREAM, 0);
  FILE* in = fdopen(link, "r");
  if (connect(link, (const void*)&store, sizeof store) != 0 ||
      dprintf(link, "*3 $3 SET $1 %d $1 %ld\r\n", key, value) < 0 ||
      fscanf(in, ":%ld", &value) != 1)
    value = kFailed;
  fclose(in);
  return value;
}

static bool is_responsible(int key, long value) {
  if (is(topology, "shards")) return key % 2 + 1 == number;
  if (!is(topology, "leader") && !(is(topology, "replicas") && value)) return true;
  return (access_data(kLeaderKey, 0) == 2 ? 2 : 1) == number;
}

static long handle(int key, long value) {
  if (!is_responsible(key, value)) return is(others, "ignored") ? kHang : kNotMine;
  if (time(NULL) < broken_until && strstr(functions, value ? "write" : "read") &&
      strchr(keys, '0' + key)) {
    if (is(manner, "hang")) return kHang;
    if (is(manner, "error")) return kBroken;
    if (is(manner, "close")) return kClose;
    if (is(manner, "stale")) return at_restart[key];
    if (is(manner, "slow")) usleep(2500000);
  }
  return access_data(key, value);
}

static bool read_request(FILE* in, bool* is_http, int* key, long* value) {
  char line[200];
  if (fscanf(in, "%9s", line) != 1) return false;
  *is_http = line[0] != '*';
  *value = 0;
  if (!*is_http) {
    return fscanf(in, "%*s %*s %*s %d", key) == 1 &&
           (is(line, "*2") || fscanf(in, "%*s %ld", value) == 1) && fgets(line, sizeof line, in);
  }
  if (fscanf(in, " /%d/%ld", key, value) != 2) return false;
  while (fgets(line, sizeof line, in)) {
    if (is(line, "\r\n")) return true;
  }
  return false;
}

static void* serve(void* in) {
  bool is_http;
  int key;
  for (long value; read_request(in, &is_http, &key, &value);) {
    const long result = handle(key, value);
    if (result == kClose) break;
    if (result == kHang) continue;
    char body[40];
    snprintf(body, sizeof body, "%ld", result);
    if (result < 0) strcpy(body, result == kBroken ? "ERR out of order" : "MOVED elsewhere");
    if (result == kFailed) strcpy(body, "ERR no store");
    if (is_http) {
      dprintf(fileno(in), "HTTP/1.0 %d -\r\nContent-Length: %zu\r\n\r\n%s", result < 0 ? 500 : 200,
              strlen(body), body);
    } else {
      dprintf(fileno(in), "%c%s\r\n", result < 0 ? '-' : ':', body);
    }
  }
  fclose(in);
  return NULL;
}

int main(int argc, char** argv) {
  if (argc != 8) return pause();  // an idle worker
  number = atoi(argv[1]);
  topology = argv[2], others = argv[3], manner = argv[4], functions = argv[5], keys = argv[6];
  signal(SIGPIPE, SIG_IGN);
  const bool has_restarted = access("data", F_OK) == 0;
  data = open("data", O_CREAT | O_RDWR, 0600);
  if (has_restarted) {
    broken_until = time(NULL) + atol(argv[7]);
    if (number == 1) access_data(kLeaderKey, 2);
    for (int key = 0; key < kKeys; ++key) at_restart[key] = access_data(key, 0);
    if (is(manner, "not_listening")) sleep(atol(argv[7]));
  }
  const struct sockaddr_in own = address_of(number);
  const int listener = socket(AF_INET, SOCK_STREAM, 0), on = 1;
  setsockopt(listener, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on);
  if (bind(listener, (const void*)&own, sizeof own) != 0 || listen(listener, 64) != 0) return 1;
  for (pthread_t thread;;) {
    FILE* in = fdopen(accept(listener, NULL, NULL), "r");
    if (in && pthread_create(&thread, NULL, serve, in) == 0) pthread_detach(thread);
  }
}
