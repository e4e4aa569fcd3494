// Performs each argument as an action. The tests find the line of a bug by its comment.
#include <limits.h>
#include <pthread.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
long count, other;
int largest = INT_MAX;
const char* action;

static int is(const char* name) { return strcmp(action, name) == 0; }

static void* work(void* unused) {
  for (int i = 0; i < 100; ++i) {
    if (is("race")) count++;   // race
    if (is("other")) other++;  // other
    if (is("locked")) {
      pthread_mutex_lock(&lock);
      free(strdup(count++ % 2 ? action : ""));
      pthread_mutex_unlock(&lock);
    }
    usleep(10000);
  }
  return unused;
}

static void work_in_two_threads(void) {
  pthread_t thread;
  pthread_create(&thread, NULL, work, NULL);
  work(NULL);
  pthread_join(thread, NULL);
}

static void await_sigterm(void) {
  sigset_t set;
  int number;
  sigemptyset(&set);
  sigaddset(&set, SIGTERM);
  sigprocmask(SIG_BLOCK, &set, NULL);
  sigwait(&set, &number);
}

static void act(void) {
  if (is("race") || is("other") || is("locked")) work_in_two_threads();
  if (is("overflow")) largest++;          // overflow
  if (is("heap")) strdup(action)[5] = 1;  // heap
  if (is("sigterm")) await_sigterm();
  if (is("fork") && fork() != 0) sleep(99);
  if (is("quote")) fputs("a.c:1:2: runtime error: none\n\n", stderr);
  if (is("env")) system("env");
  if (is("exit")) _exit(0);
}

int main(int size, char** words) {
  for (int i = 1; i < size; ++i) {
    action = words[i];
    act();
  }
  sleep(99);
}
