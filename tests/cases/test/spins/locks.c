// Usage: locks KIND ROUNDS. Three threads take a correct spin lock of that kind so many times.
#include <pthread.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <string.h>

static atomic_int locked, next_ticket, serving, total;
static _Thread_local volatile long attempts;
static const char* kind;
static int rounds;

static void with_counted_lock(void) {
  while (atomic_exchange(&locked, 1)) ++attempts;
  ++total;
  atomic_store(&locked, 0);
}

static void with_ticket_lock(void) {
  const int ticket = next_ticket++;
  while (serving != ticket) continue;
  ++total;
  atomic_store_explicit(&serving, ticket + 1, memory_order_release);
}

// It waits with plain loads, and its longest round has thousands of instructions.
static void with_backoff_lock(void) {
  for (int delay = 1; locked || atomic_exchange(&locked, 1); delay += delay < 4096 ? delay : 0) {
    for (int i = 0; i < delay; ++i) __builtin_ia32_pause();
  }
  ++total;
  atomic_store_explicit(&locked, 0, memory_order_release);
}

static void* work(void* unused) {
  void (*add)(void) = strcmp(kind, "counted") == 0  ? with_counted_lock
                      : strcmp(kind, "ticket") == 0 ? with_ticket_lock
                                                    : with_backoff_lock;
  for (int i = 0; i < rounds; ++i) add();
  return unused;
}

int main(int count, char** words) {
  if (count != 3) return 2;
  kind = words[1];
  rounds = atoi(words[2]);
  pthread_t threads[3];
  for (int i = 0; i < 3; ++i) pthread_create(&threads[i], 0, work, 0);
  for (int i = 0; i < 3; ++i) pthread_join(threads[i], 0);
  return total != 3 * rounds;
}
