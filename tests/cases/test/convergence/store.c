// Usage: store MODE. A store on port 7000 whose values survive a kill, except in the mode "memory".
// After a restart, a number as the mode hides them for so many seconds.
// It serves GET and SET in RESP, one request at a time.
#define _GNU_SOURCE
#include <fcntl.h>
#include <netinet/in.h>
#include <pthread.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

static const char* mode = "";
#define IS(name) (!strcmp(mode, name))
// The value 0 asks for a read. A negative result is an error.
static long handle(int key, long value);
static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;

static struct sockaddr_in loopback(int port) {
  return (struct sockaddr_in){AF_INET, htons(port), {htonl(INADDR_LOOPBACK)}};
}

static void* serve_link(void* argument) {
  FILE* in = fdopen((long)argument, "r");
  char line[8][32];
  for (int n = 0; fgets(line[n], 32, in) && strchr(line[n], '\n');) {
    if (n++ < 2 * atoi(line[0] + 1)) continue;
    pthread_mutex_lock(&lock);
    long result = handle(atoi(line[4]), n == 7 ? atol(line[6]) : 0);
    pthread_mutex_unlock(&lock);
    dprintf(fileno(in), result < 0 ? "-ERR unavailable\r\n" : ":%ld\r\n", result);
    n = 0;
  }
  fclose(in);
  return 0;
}

static int serve(int port) {
  int listener = socket(AF_INET, SOCK_STREAM, 0), on = 1;
  struct sockaddr_in address = loopback(port);
  signal(SIGPIPE, SIG_IGN);
  setsockopt(listener, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on);
  if (bind(listener, (void*)&address, sizeof address) || listen(listener, 64)) return 1;
  for (pthread_t thread;;) {
    long fd = accept(listener, 0, 0);
    if (fd >= 0 && !pthread_create(&thread, 0, serve_link, (void*)fd)) pthread_detach(thread);
  }
}

static long values[1 << 18];
static int log_file, has_restarted;
static time_t started_at;

static long handle(int key, long value) {
  if (IS("spins") && time(0) > started_at + 1)
    for (;;) {
    }
  if (!value) return has_restarted && time(0) < started_at + atoi(mode) ? 0 : values[key];
  if (IS("locks") && has_restarted && key % 2) return -1;
  values[key] = IS("mixes") && values[key] ? value + 1000000 : value;
  if (!IS("memory")) write(log_file, (long[]){key, values[key]}, 2 * sizeof(long));
  return value;
}

int main(int argc, char** argv) {
  mode = argv[1], started_at = time(0);
  log_file = open("log", O_CREAT | O_RDWR | O_APPEND, 0600);
  for (long entry[2]; read(log_file, entry, sizeof entry) == sizeof entry; has_restarted = 1)
    values[entry[0]] = entry[1];
  return serve(7000);
}
