// A threaded server that keeps a set of numbers, and its client. Usage: race client|MODE
// An add reads the list's length, and then stores at that place. Only `correct` holds one lock over
// both steps.
#define _GNU_SOURCE
#include <netdb.h>
#include <poll.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static const char* mode;
static int numbers[100000], count;
static pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;

static int is(const char* name) { return strcmp(mode, name) == 0; }

static void add(int number) {
  pthread_mutex_lock(&mutex);
  int place = count;
  if (!is("correct")) {
    pthread_mutex_unlock(&mutex);
    pthread_mutex_lock(&mutex);
  }
  numbers[place] = number, count = place + 1;
  pthread_mutex_unlock(&mutex);
}

static void* session(void* peer) {
  FILE *in = fdopen((long)peer, "r"), *out = fdopen((long)peer, "w");
  for (char line[32]; fgets(line, sizeof line, in); fputs("\n", out), fflush(out)) {
    if (atoi(line)) add(atoi(line));
    pthread_mutex_lock(&mutex);
    for (int i = 0; !atoi(line) && i < count; ++i) fprintf(out, i ? ",%d" : "%d", numbers[i]);
    pthread_mutex_unlock(&mutex);
  }
  return NULL;
}

static int client(int peer) {
  static char line[1 << 20];
  FILE* in = fdopen(peer, "r");
  setlinebuf(stdout);
  srand(strtoull(getenv("ORDAIN_SEED"), NULL, 10));
  for (int n = atoi(getenv("ORDAIN_CLIENT")); !poll(&(struct pollfd){0, POLLIN}, 1, rand() % 20);
       n += 10) {
    printf("{\"type\": \"invoke\", \"f\": \"add\", \"value\": %d}\n", n);
    dprintf(peer, "%d\n", n);
    if (!fgets(line, sizeof line, in)) return 1;
    puts("{\"type\": \"ok\"}");
  }
  sleep(2);
  puts("{\"type\": \"invoke\", \"f\": \"read\", \"final\": true}");
  dprintf(peer, "read\n");
  if (!fgets(line, sizeof line, in)) return 1;
  printf("{\"type\": \"ok\", \"value\": [%.*s]}\n", (int)strlen(line) - 1, line);
  return 0;
}

int main(int argc, char** argv) {
  struct addrinfo* at;
  int own = socket(AF_INET, SOCK_STREAM, 0);
  mode = argv[1];
  getaddrinfo("db1", "7000", &(struct addrinfo){.ai_family = AF_INET}, &at);
  if (is("client")) return connect(own, at->ai_addr, at->ai_addrlen) || client(own);
  if (bind(own, at->ai_addr, at->ai_addrlen) || listen(own, 16)) return 1;
  for (pthread_t thread;;)
    pthread_create(&thread, NULL, session, (void*)(long)accept(own, NULL, NULL));
}
