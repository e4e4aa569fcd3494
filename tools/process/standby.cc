#include "tools/process/standby.h"

#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

#include <csignal>
#include <cstdio>

#include "sim/platform/platform.h"
#include "tools/process/interrupt.h"

namespace ordain {
namespace {

constexpr int kUnsettled = -1;
int* settled_status = nullptr;  // in memory that both processes share

int wait_status_of(pid_t child) {
  constexpr useconds_t kPause = 10'000;
  int status = 0;
  while (::waitpid(child, &status, WNOHANG) == 0) {
    if (interrupted()) ::kill(child, SIGTERM);  // a second SIGINT would end it at once
    ::usleep(kPause);
  }
  return status;
}

}  // namespace

bool continue_with_standby() {
  void* shared =
      ::mmap(nullptr, sizeof(int), PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
  if (shared == MAP_FAILED) return true;
  settled_status = static_cast<int*>(shared);
  *settled_status = kUnsettled;
  std::fflush(nullptr);
  std::signal(SIGCHLD, SIG_DFL);  // or the child's status would be lost
  const pid_t child = ::fork();
  if (child == 0) platform::exit_with_parent();
  if (child <= 0) return true;

  const int status = wait_status_of(child);
  const bool is_settled = *settled_status != kUnsettled;
  if (WIFEXITED(status)) {
    if (is_settled || WEXITSTATUS(status) != 0) ::_exit(WEXITSTATUS(status));
    return false;  // a handler has called exit(0)
  }
  if (!is_crash_signal(WTERMSIG(status))) {
    std::signal(WTERMSIG(status), SIG_DFL);
    std::raise(WTERMSIG(status));
  }
  if (!is_settled) return false;
  std::fputs("error: the command crashed after its report, so some files may be missing\n", stderr);
  ::_exit(*settled_status != 0 ? *settled_status : 2);
}

void settle_exit_status(int status) {
  if (settled_status != nullptr) *settled_status = status;
}

}  // namespace ordain
