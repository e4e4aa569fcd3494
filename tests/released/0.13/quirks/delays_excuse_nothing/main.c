// Usage: main SLEEP_MS ROUNDS TIMEOUT_MS [deadlock|race]
// After the sleep, two threads take ROUNDS turns each, and must finish within the timeout.
#include <pthread.h>
#include <stdlib.h>
#include <string.h>
#include <sys/time.h>
#include <time.h>
#include <unistd.h>

static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static pthread_cond_t changed = PTHREAD_COND_INITIALIZER;
static long turn, rounds;

static void* play(void* self) {
  for (long i = 0; i < rounds; ++i) {
    pthread_mutex_lock(&lock);
    while (turn != (long)self) pthread_cond_wait(&changed, &lock);
    turn = !turn;
    pthread_cond_signal(&changed);
    pthread_mutex_unlock(&lock);
  }
  return NULL;
}

int main(int argc, char** argv) {
  const long timeout = atol(argv[3]);
  const char* bug = argc > 4 ? argv[4] : "";
  pthread_t other;
  rounds = atol(argv[2]);
  usleep(atol(argv[1]) * 1000);
  setitimer(ITIMER_REAL, &(struct itimerval){.it_value = {timeout / 1000, timeout % 1000 * 1000}},
            NULL);
  pthread_create(&other, NULL, play, (void*)1);
  play(NULL);
  pthread_join(other, NULL);
  if (strcmp(bug, "deadlock") == 0) pause();
  // Like a rare race, this depends on the whole schedule.
  struct timespec now;
  clock_gettime(CLOCK_MONOTONIC, &now);
  return strcmp(bug, "race") == 0 && now.tv_nsec / 1000 % 7 == 0;
}
