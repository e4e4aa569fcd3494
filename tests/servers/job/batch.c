// A coordinator that adds up the results of tasks, and its workers. Each task takes one second.
//
// Usage: batch coordinator|worker BUG SINK NOISE; see ../job_test.py.
#include <arpa/inet.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/random.h>
#include <time.h>
#include <unistd.h>

enum { kTasks = 8, kTimeoutMs = 1500, kNoTask = -1, kFinished = -2 };

struct Reply {
  int task, sum;
};

static const char *bug, *sink, *noise;
static struct sockaddr_in address = {.sin_family = AF_INET};

static int is(const char* parameter, const char* value) { return strcmp(parameter, value) == 0; }

static long now_ms(void) {
  struct timespec now;
  clock_gettime(CLOCK_REALTIME, &now);
  return now.tv_sec * 1000 + now.tv_nsec / 1000000;
}

static void write_sum(FILE* file, int sum) {
  unsigned salt = 0;
  if (is(noise, "random_result")) getrandom(&salt, sizeof salt, 0);
  fprintf(file, "sum %u\n", sum + salt);
}

static int work(void) {
  for (int finished = kNoTask;;) {
    struct Reply reply = {kNoTask, 0};
    const int link = socket(AF_INET, SOCK_STREAM, 0);
    if (connect(link, (struct sockaddr*)&address, sizeof address) == 0) {
      write(link, &finished, sizeof finished);
      if (recv(link, &reply, sizeof reply, MSG_WAITALL) != sizeof reply) return 1;
    }
    close(link);
    if (reply.task == kFinished) {
      if (is(sink, "worker")) write_sum(fopen("result", "w"), reply.sum);
      return 0;
    }
    finished = reply.task;
    usleep(finished == kNoTask ? 300000 : 1000000);
  }
}

static int done[kTasks], retries;
static long assigned_at[kTasks];

static int next_task(void) {
  int idle = kFinished;
  for (int task = 0; task < kTasks; ++task) {
    if (done[task]) continue;
    idle = kNoTask;
    if (assigned_at[task] != 0) {
      if (now_ms() - assigned_at[task] < kTimeoutMs || is(bug, "waits")) continue;
      if (is(bug, "gives_up")) _exit(3);
      if (is(noise, "retry_lines")) printf("task %d is late\n", task);
      ++retries;
      done[task] = is(bug, "forgets");
      if (done[task]) continue;
    }
    assigned_at[task] = now_ms();
    return task;
  }
  return idle;
}

static int coordinate(void) {
  const int listener = socket(AF_INET, SOCK_STREAM, 0);
  if (bind(listener, (struct sockaddr*)&address, sizeof address) || listen(listener, 8)) return 1;
  FILE* result = is(sink, "file") ? fopen("result", "w") : stdout;
  if (is(noise, "timestamps")) printf("started at %ld\n", now_ms() / 1000);
  if (is(noise, "log_file")) fprintf(fopen("log", "w"), "started at %ld\n", now_ms());
  struct Reply reply = {kNoTask, 0};
  while (reply.task != kFinished) {
    const int link = accept(listener, NULL, NULL);
    int task = kNoTask;
    if (recv(link, &task, sizeof task, MSG_WAITALL) == sizeof task) {
      if (task >= 0 && (!done[task] || is(bug, "counts_twice"))) reply.sum += task + 1;
      if (task >= 0 && !done[task]++) fprintf(result, "task %d\n", task);  // in any order
      reply.task = next_task();
      write(link, &reply, sizeof reply);
    }
    close(link);
  }
  if (!is(sink, "worker")) write_sum(result, reply.sum);
  if (is(noise, "retry_count")) printf("%d retries\n", retries);
  return is(bug, "always_fails");
}

int main(int count, char** arguments) {
  if (count != 5) return 2;
  bug = arguments[2];
  sink = arguments[3];
  noise = arguments[4];
  signal(SIGPIPE, SIG_IGN);
  address.sin_port = htons(7000);
  address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
  return is(arguments[1], "worker") ? work() : coordinate();
}
