// Probes print what system calls do. tests/servers/probes_test.py compares Linux with the runner.
//
// Each probe runs in a process, a session and an empty folder of its own. It must print the same on
// every Linux, for every user, and however slow the machine is. Arguments select probes by name.

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

static struct Probe {
  const char *name, *row;
  void (*run)(void);
} probes[200], *current_probe;
static int probe_count;

// The output of this probe must differ, and `row` is the first cell of the manual's row about it.
#define DIFFERENCE(name, row)                                         \
  static void probe_##name(void);                                     \
  __attribute__((constructor)) static void add_##name(void) {         \
    probes[probe_count++] = (struct Probe){#name, row, probe_##name}; \
  }                                                                   \
  static void probe_##name(void)
#define PROBE(name) DIFFERENCE(name, "")

#define SAY(format, ...) dprintf(1, "%s: " format "\n", current_probe->name, ##__VA_ARGS__)
// Prints an expression with its value, or with the name of errno if that is -1.
#define SHOW(...) show(#__VA_ARGS__, (errno = 0, (long)(__VA_ARGS__)))

static inline long show(const char* text, long value) {
  if (value == -1 && errno != 0) {
    SAY("%s = %s", text, strerrorname_np(errno));
  } else {
    SAY("%s = %ld", text, value);
  }
  return value;
}

// Runs the statements in a child, and returns its id.
#define CHILD(...)               \
  ({                             \
    const pid_t forked = fork(); \
    if (forked == 0) {           \
      __VA_ARGS__;               \
      _exit(0);                  \
    }                            \
    forked;                      \
  })

// Returns the wait status of a child.
static inline int status_of(pid_t child) {
  int status = -1;
  while (waitpid(child, &status, 0) < 0 && errno == EINTR) continue;
  return status;
}

static inline void run_probe(void) {
  enum { kSecondsUntilHung = 60 };
  if (mkdir(current_probe->name, 0777) != 0 || chdir(current_probe->name) != 0) _exit(1);
  setsid();
  alarm(kSecondsUntilHung);
  current_probe->run();
}

int main(int count, char** words) {
  sigset_t none;
  sigemptyset(&none);
  sigprocmask(SIG_SETMASK, &none, NULL);
  for (int number = 1; number < NSIG; ++number) signal(number, SIG_DFL);
  umask(022);
  char folder[] = "probes-XXXXXX";
  if (mkdtemp(folder) == NULL || chdir(folder) != 0) return 1;
  for (current_probe = probes; current_probe < probes + probe_count; ++current_probe) {
    int is_selected = count == 1;
    for (int i = 1; i < count; ++i) is_selected |= strcmp(words[i], current_probe->name) == 0;
    if (!is_selected) continue;
    SAY("row %s", current_probe->row);
    SAY("status %d", status_of(CHILD(run_probe())));
  }
  return 0;
}
