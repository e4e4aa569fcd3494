// Usage: PROGRAM buggy|fixed node|server|ADDRESS. With a server's address, it is a client.
#include "tests/corpus/harness/harness.h"

bool fixed;
int numbers[kMostNumbers], count;
pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
__attribute__((weak)) bool is_concurrent;
static _Thread_local struct Request* unanswered;

void remember(int number) {
  for (int i = 0; i < count; ++i) {
    if (numbers[i] == number) return;
  }
  assert(count < kMostNumbers);
  numbers[count++] = number;
}

// Clients count from 0, and the files from 1.
void acknowledge(void) {
  static char list[kLongestLine];
  if (unanswered == NULL) return;
  char* end = stpcpy(list, "[");
  for (int i = 0; i < count && unanswered->number == 0; ++i) {
    end += sprintf(end, i == 0 ? "%d" : ",%d", numbers[i] - 1);
  }
  strcpy(end, "]");
  unanswered->reply(unanswered, list);
  unanswered = NULL;
}

static void* serve(void* request) {
  unanswered = request;
  const int number = unanswered->number;
  pthread_mutex_lock(&lock);
  if (number != 0) add(number), remember(number);
  acknowledge();
  pthread_mutex_unlock(&lock);
  free(request);
  return NULL;
}

void handle(struct Request request) {
  void* copy = memcpy(malloc(sizeof request), &request, sizeof request);
  if (is_concurrent && request.number != 0) {
    pthread_t thread;
    assert(pthread_create(&thread, NULL, serve, copy) == 0);
    pthread_detach(thread);
  } else {
    serve(copy);
  }
}

int main(int argc, char** argv) {
  assert(argc == 3);
  setlinebuf(stdout);
  fixed = strcmp(argv[1], "fixed") == 0;
  const bool is_node = strcmp(argv[2], "node") == 0;
  if (is_node || strcmp(argv[2], "server") == 0) {
    recover();
    is_node ? run_node() : run_server();
  } else {
    run_client(argv[2]);
  }
}
