#include "sim/platform/isolated_call.h"

#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <csignal>
#include <cstdlib>
#include <cstring>

#include "sim/platform/disposable_child.h"
#include "sim/platform/platform.h"
#include "sim/platform/run_ahead.h"

namespace ordain::platform {
namespace {

[[noreturn]] void work_as_child(std::span<std::byte> result, const IsolatedWork& work) {
  // The parent's signal and exit handlers must not run here, because they clean up its files.
  for (int signal = 1; signal < NSIG; ++signal) {
    if (std::signal(signal, SIG_DFL) == SIG_IGN) std::signal(signal, SIG_IGN);
  }
  std::atexit([] { ::_exit(1); });
  HandlerRecord unread;
  become_worker(unread);
  ::setenv("UBSAN_OPTIONS", "halt_on_error=0", 1);  // the result must not depend on the build
  detach_child(-1);
  exit_with_parent();
  limit_child(seconds(60));
  try {
    work(result, [] { expect_progress_within(seconds(20)); });
  } catch (...) {
    ::_exit(1);
  }
  ::_exit(0);
}

}  // namespace

void call_isolated(std::span<std::byte> result, const IsolatedWork& work) {
  exit_if_child_ahead();
  const size_t size = result.size();
  void* shared = ::mmap(nullptr, size, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
  pid_t child = -1;
  if (shared != MAP_FAILED) {
    std::memcpy(shared, result.data(), size);
    child = ::fork();
    if (child == 0) work_as_child({static_cast<std::byte*>(shared), size}, work);
    while (child > 0 && ::waitpid(child, nullptr, 0) < 0 && errno == EINTR) {
    }
    std::memcpy(result.data(), shared, size);
    ::munmap(shared, size);
  }
  if (child < 0) work(result, [] {});
}

}  // namespace ordain::platform
