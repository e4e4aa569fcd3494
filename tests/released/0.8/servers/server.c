// A durable set of numbers, with a thread for each connection. Usage: server MODE
// "lost_update" releases its lock during a sync, and "sync_timeout" takes a slow sync for a success.
#define _GNU_SOURCE
#include <fcntl.h>
#include <netinet/in.h>
#include <pthread.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

static const char* mode;
static int file, count, values[4096];
static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;

static void* sync_file(void* unused) {
  if (fsync(file) != 0) _exit(1);
  return unused;
}

static void wait_for_sync(void) {
  pthread_t writer;
  pthread_create(&writer, NULL, sync_file, NULL);
  struct timespec end;
  clock_gettime(CLOCK_REALTIME, &end);
  end.tv_nsec += 100000000;
  end.tv_sec += end.tv_nsec / 1000000000;
  end.tv_nsec %= 1000000000;
  if (pthread_timedjoin_np(writer, NULL, &end) == 0) return;
  strcmp(mode, "sync_timeout") == 0 ? pthread_detach(writer) : pthread_join(writer, NULL);
}

static void add(int value) {
  const int slot = count, unlocks = strcmp(mode, "lost_update") == 0;
  pwrite(file, &value, sizeof value, slot * sizeof value);
  if (unlocks) pthread_mutex_unlock(&lock);
  wait_for_sync();
  if (unlocks) pthread_mutex_lock(&lock);
  values[slot] = value;
  count = slot + 1;
}

static void* serve(void* input) {
  char line[64];
  while (fgets(line, sizeof line, input) && strchr(line, '\n')) {
    char response[65536] = "", *end = response;
    int value;
    pthread_mutex_lock(&lock);
    if (sscanf(line, "add %d", &value) == 1) {
      add(value);
      strcpy(response, "ok");
    } else {
      for (int i = 0; i < count; ++i) {
        if (values[i] != 0) end += sprintf(end, "%d ", values[i]);
      }
    }
    pthread_mutex_unlock(&lock);
    dprintf(fileno(input), "%s\n", response);
  }
  fclose(input);
  return NULL;
}

int main(int argc, char** argv) {
  mode = argv[argc - 1];
  signal(SIGPIPE, SIG_IGN);
  file = open("values", O_RDWR);
  count = read(file, values, sizeof values) / sizeof *values;
  const int listener = socket(AF_INET, SOCK_STREAM, 0), on = 1;
  const struct sockaddr_in address = {.sin_family = AF_INET, .sin_port = htons(7000)};
  setsockopt(listener, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on);
  if (bind(listener, &address, sizeof address) != 0 || listen(listener, 16) != 0) return 1;
  for (;;) {
    pthread_t thread;
    pthread_create(&thread, NULL, serve, fdopen(accept(listener, NULL, NULL), "r"));
    pthread_detach(thread);
  }
}
