// A durable job queue, with a thread for each request. The argument names its behaviour.
#include <fcntl.h>
#include <netinet/in.h>
#include <pthread.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

enum { kLease = 95, kMostJobs = 100000 };
static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static const char* mode;
static int file, has_restarted, is_full, jobs;
static char states[kMostJobs];  // q: queued, t: taken, d: done
static time_t started, taken_at[kMostJobs];

static int is(const char* name) { return strcmp(mode, name) == 0; }
static time_t now(void) {
  struct timespec time;
  clock_gettime(CLOCK_MONOTONIC, &time);
  return time.tv_sec;
}
static int store(int job, char state) {
  states[job] = state;
  taken_at[job] = now();
  if (pwrite(file, &state, 1, job) != 1 || fsync(file) != 0) exit(1);
  return job;
}

// Returns a job or a count, -1 for none, or -2 for a refusal.
static int answer(const char* request) {
  if (strstr(mode, "_when_full")) {
    is_full |= mkdir("draft", 0700) != 0;
    rmdir("draft");
    if (is_full) return is("hangs_when_full") ? pause() : -2;
  }
  if (has_restarted && is("slow") && now() - started < kLease) return -2;
  if (request[0] == 's') return has_restarted && is("read_only") ? -2 : store(jobs++, 'q');
  if (request[0] == 'd') return store(atoi(request + 1), 'd');
  int left = 0;
  for (int job = 0; job < jobs; ++job) {
    const int has_expired = !is("no_lease") && now() - taken_at[job] > kLease;
    const int is_free = states[job] != 'd' && (states[job] != 't' || has_expired);
    if (request[0] == 't' && is_free) return store(job, 't');
    left += states[job] != 'd';
  }
  return request[0] == 't' ? -1 : left;
}

static void* serve(void* argument) {
  const int peer = (int)(long)argument;
  char request[32] = "";
  if (read(peer, request, sizeof request - 1) > 0) {
    pthread_mutex_lock(&lock);  // waits
    dprintf(peer, "%d\n", answer(request));
    if (!has_restarted || !is("keeps_lock")) pthread_mutex_unlock(&lock);
  }
  close(peer);
  return NULL;
}

int main(int argc, char** argv) {
  mode = argv[argc - 1];
  started = now();
  signal(SIGPIPE, SIG_IGN);
  has_restarted = access("jobs", F_OK) == 0;
  file = open("jobs", O_RDWR | O_CREAT, 0600);
  fsync(open(".", O_RDONLY));
  jobs = (int)read(file, states, kMostJobs);
  for (int job = 0; job < jobs; ++job) taken_at[job] = started;
  if (has_restarted && is("never_listens")) pause();
  const int listener = socket(AF_INET, SOCK_STREAM, 0), on = 1;
  const struct sockaddr_in address = {.sin_family = AF_INET, .sin_port = htons(7000)};
  setsockopt(listener, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on);
  if (bind(listener, (const void*)&address, sizeof address) || listen(listener, 64)) return 1;
  for (;;) {
    const long peer = accept(listener, NULL, NULL);
    pthread_t thread;
    if (peer >= 0 && pthread_create(&thread, NULL, serve, (void*)peer) == 0) pthread_detach(thread);
  }
}
