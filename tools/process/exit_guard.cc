#include "tools/process/exit_guard.h"

#include <unistd.h>

#include <atomic>
#include <cstdio>
#include <cstdlib>

#include "sim/platform/handler_output.h"

namespace ordain {
namespace {

std::atomic<pid_t> guarded_process = 0;

// Uses only the C library, because exit() has already destroyed static objects.
void report_early_exit() {
  if (guarded_process != ::getpid()) return;
  std::fflush(nullptr);
  std::fputs(
      "error: the tested protocol or library called exit() before the command finished\n"
      "       To find the call, set a debugger's breakpoint on exit.\n",
      platform::own_stream(stderr));
  std::_Exit(1);
}

}  // namespace

ExitGuard::ExitGuard() {
  guarded_process = ::getpid();
  std::atexit(report_early_exit);
#ifdef __GLIBC__
  std::at_quick_exit(report_early_exit);
#endif
}

ExitGuard::~ExitGuard() { guarded_process = 0; }

}  // namespace ordain
