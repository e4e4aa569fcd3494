// Releases the waiting requests when its background thread takes their batch, before the sync.
//   bin: --nemesis power-loss
//   cluster: --nemesis power-loss
#include "tests/corpus/harness/harness.h"

static int written, released;
static pthread_cond_t changed = PTHREAD_COND_INITIALIZER;

static void release(int batch) {
  released = batch;
  pthread_cond_broadcast(&changed);
}

static void* sync_batches(void* unused) {
  pthread_mutex_lock(&lock);
  for (;;) {
    while (released == written) pthread_cond_wait(&changed, &lock);
    const int batch = written;
    if (!fixed) release(batch);
    pthread_mutex_unlock(&lock);
    fsync(log_file);
    pthread_mutex_lock(&lock);
    if (fixed) release(batch);
  }
  return unused;
}

void recover(void) {
  open_log();
  pthread_t thread;
  pthread_create(&thread, NULL, sync_batches, NULL);
}

void add(int number) {
  append(log_file, number);
  const int own = ++written;
  pthread_cond_broadcast(&changed);
  while (released < own) pthread_cond_wait(&changed, &lock);
}
