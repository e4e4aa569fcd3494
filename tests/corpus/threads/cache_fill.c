// A read that missed the cache fills it after a later write has invalidated the entry.
//   cluster: --cluster registers.json --nemesis stall
#include "tests/corpus/harness/registers/registers.h"

static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static struct Entry {
  char response[kLine];  // empty: not cached
  int invalidations;
} cache[kKeys];

static void handle(const struct Request* request, char* response) {
  struct Entry* entry = &cache[request->key];
  pthread_mutex_lock(&lock);
  if (!is_read(request)) {
    store(request, response);
    *entry = (struct Entry){"", entry->invalidations + 1};
  } else if (entry->response[0] != 0) {
    strcpy(response, entry->response);
  } else {
    const int invalidations = entry->invalidations;
    pthread_mutex_unlock(&lock);  // a miss must not block the hits
    store(request, response);
    pthread_mutex_lock(&lock);
    if (!fixed || entry->invalidations == invalidations) strcpy(entry->response, response);
  }
  pthread_mutex_unlock(&lock);
}

int main(int argc, char** argv) { serve(argv[1], handle); }
