// A pool's shutdown loses a wake-up, unless it sets its flag under the lock. The hang needs two
// switches: the main thread must pass the lock before a worker runs, and that worker must then stop
// between its check and its wait. With an argument, the program is correct.
#include <pthread.h>
#include <stdatomic.h>
#include <stddef.h>

enum { kWorkers = 4 };
static pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
static pthread_cond_t has_news = PTHREAD_COND_INITIALIZER;
static atomic_int is_closed;

static void* serve(void* unused) {
  pthread_mutex_lock(&mutex);
  while (!is_closed) pthread_cond_wait(&has_news, &mutex);
  pthread_mutex_unlock(&mutex);
  return unused;
}

int main(int count, char** words) {
  (void)words;
  pthread_t workers[kWorkers];
  for (int i = 0; i < kWorkers; ++i) pthread_create(&workers[i], NULL, serve, NULL);
  pthread_mutex_lock(&mutex);
  if (count > 1) is_closed = 1;
  pthread_mutex_unlock(&mutex);
  is_closed = 1;
  pthread_cond_broadcast(&has_news);
  for (int i = 0; i < kWorkers; ++i) pthread_join(workers[i], NULL);
  return 0;
}
