// Polls a flag, and always holds one of two mutexes. The thread that sets the flag needs each.
#include <pthread.h>
#include <stdatomic.h>
#include <stdio.h>
#include <unistd.h>

static pthread_mutex_t mutexes[] = {PTHREAD_MUTEX_INITIALIZER, PTHREAD_MUTEX_INITIALIZER};
static atomic_int flag;

static void* set_flag(void* unused) {
  for (int i = 0; i < 2; ++i) {
    usleep(1000);
    pthread_mutex_lock(&mutexes[i]);
    pthread_mutex_unlock(&mutexes[i]);
  }
  flag = 1;
  return unused;
}

int main(void) {
  pthread_t thread;
  pthread_mutex_lock(&mutexes[0]);
  pthread_create(&thread, NULL, set_flag, NULL);
  for (int held = 0; !flag; held = !held) {
    pthread_mutex_lock(&mutexes[!held]);
    pthread_mutex_unlock(&mutexes[held]);
  }
  puts("ok");
}
