// A set with two bugs, which lose different numbers. Every third number rewrites its file: that of
// the even numbers is first removed, and that of the odd ones is first truncated.
//
// In the mode "late", the removal happens only after a restart, and in "early" the truncation is
// harmless after one. The other modes lose nothing. "stuck" refuses numbers from its second restart
// on, and "slow" also for 95 s after its first.
#include <fcntl.h>
#include <netinet/in.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

static const char* const names[] = {"even", "odd"};
static const char* mode;
static char texts[2][1 << 16];
static int files[2];
static long restarts;

static int is(const char* name) { return strcmp(mode, name) == 0; }
static int open_log(const char* name) { return open(name, O_RDWR | O_CREAT | O_APPEND, 0600); }

static void add(int number) {
  const int odd = number % 2;
  char* unwritten = texts[odd] + strlen(texts[odd]);
  sprintf(unwritten, "%d ", number);
  if (is("early") && odd && restarts > 0) {
    dprintf(files[odd], " ");
    if (ftruncate(files[odd], unwritten - texts[odd])) exit(1);
  } else if (number % 3 == 0 &&
             (is("both") || is("early") || (is("late") && (odd || restarts > 0)))) {
    if (odd ? ftruncate(files[odd], 0) : unlink(names[odd])) exit(1);
    if (!odd) files[odd] = open_log(names[odd]);
    unwritten = texts[odd];
  }
  dprintf(files[odd], "%s", unwritten);
}

int main(int argc, char** argv) {
  mode = argv[argc - 1];
  signal(SIGPIPE, SIG_IGN);
  signal(SIGTERM, SIG_IGN);  // a clean restart must not interrupt a rewrite
  const time_t started = time(NULL);
  const int starts = open_log("starts");
  restarts = lseek(starts, 0, SEEK_END);
  dprintf(starts, ".");
  for (int i = 0; i < 2; ++i) {
    files[i] = open_log(names[i]);
    if (read(files[i], texts[i], sizeof texts[i] - 1) < 0) return 1;
  }
  const int listener = socket(AF_INET, SOCK_STREAM, 0), on = 1;
  const struct sockaddr_in address = {.sin_family = AF_INET, .sin_port = htons(7000)};
  setsockopt(listener, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on);
  if (bind(listener, (const void*)&address, sizeof address) || listen(listener, 64)) return 1;
  for (;;) {
    const int peer = accept(listener, NULL, NULL);
    char request[32] = "";
    const int number = read(peer, request, sizeof request - 1) > 0 ? atoi(request) : 0;
    const int refuses = restarts > 1 ? is("stuck") || is("slow")
                                     : restarts == 1 && is("slow") && time(NULL) - started < 95;
    if (number == 0) {
      dprintf(peer, "%s%s\n", texts[0], texts[1]);
    } else {
      if (!refuses) add(number);
      dprintf(peer, refuses ? "no\n" : "ok\n");
    }
    close(peer);
  }
}
