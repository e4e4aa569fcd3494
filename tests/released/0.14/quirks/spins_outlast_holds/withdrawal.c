// An update is lost if the worker does all its steps between the main thread's read and write.
#include <pthread.h>
#include <stdatomic.h>

static atomic_int balance, steps;

static void* work(void* unused) {
  for (int i = 0; i < 3000; ++i) ++steps;
  ++balance;
  return unused;
}

int main(void) {
  pthread_t thread;
  pthread_create(&thread, 0, work, 0);
  balance = atomic_fetch_add(&balance, 0) + 1;
  pthread_join(thread, 0);
  return balance != 2;
}
