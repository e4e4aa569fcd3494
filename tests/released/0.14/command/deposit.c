// Two threads lose a deposit if one of them is switched out between its read and its write.
#include <pthread.h>

static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static int balance;

static void* deposit(void* unused) {
  pthread_mutex_lock(&lock);
  const int seen = balance;
  pthread_mutex_unlock(&lock);
  pthread_mutex_lock(&lock);
  balance = seen + 1;
  pthread_mutex_unlock(&lock);
  return unused;
}

int main(void) {
  pthread_t other;
  pthread_create(&other, NULL, deposit, NULL);
  deposit(NULL);
  pthread_join(other, NULL);
  return balance != 2;
}
