// A reader takes its reference to a version after the lookup, when a writer may have recycled it.
//   cluster: --cluster registers.json --nemesis stall
#include <stdatomic.h>

#include "tests/corpus/harness/registers/registers.h"

static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static struct Version {
  atomic_int references;
  int value;
} slab[256] = {{kKeys}}, *current[kKeys] = {slab, slab, slab};

static void read_version(const struct Request* request, char* response) {
  pthread_mutex_lock(&lock);
  struct Version* version = current[request->key];
  if (fixed) ++version->references;
  pthread_mutex_unlock(&lock);
  if (!fixed) ++version->references;
  apply(request, version->value, response);
  --version->references;
}

static void handle(const struct Request* request, char* response) {
  if (is_read(request)) return read_version(request, response);
  pthread_mutex_lock(&lock);
  struct Version *old = current[request->key], *fresh = slab;
  while (fresh->references > 0) ++fresh;
  ++fresh->references;
  fresh->value = apply(request, old->value, response);
  current[request->key] = fresh;
  --old->references;
  pthread_mutex_unlock(&lock);
}

int main(int argc, char** argv) { serve(argv[1], handle); }
