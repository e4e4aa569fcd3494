#include "sim/platform/isolated_call.h"

#include <fcntl.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <sys/time.h>
#include <sys/wait.h>
#include <unistd.h>

#include <atomic>
#include <cerrno>
#include <csignal>
#include <cstdint>
#include <cstdlib>
#include <cstring>

#include "sim/platform/handler_guard.h"

namespace ordain::platform {
namespace {

// The watchdog ticks ten times a second. It counts ticks, so a suspended child loses no time.
constexpr suseconds_t kTickMicros = 100'000;
constexpr int kTicksForSetUp = 600, kCpuTicksForStep = 20, kWallTicksForStep = 200;
#ifdef __APPLE__
constexpr int64_t kMostGrowth = int64_t{2} << 30;  // in the unit of ru_maxrss
#else
constexpr int64_t kMostGrowth = int64_t{2} << 20;
#endif

std::atomic<int> cpu_ticks_left = kTicksForSetUp, wall_ticks_left = kTicksForSetUp;
std::atomic<int64_t> most_resident = 0;

int64_t peak_resident() {
  rusage usage{};
  ::getrusage(RUSAGE_SELF, &usage);
  return usage.ru_maxrss;
}

void on_watchdog_tick(int signal) {
  std::atomic<int>& left = signal == SIGPROF ? cpu_ticks_left : wall_ticks_left;
  if (--left < 0 || peak_resident() > most_resident) ::_exit(1);
}

void reset_watchdog() {
  cpu_ticks_left = kCpuTicksForStep;
  wall_ticks_left = kWallTicksForStep;
}

// The parent's signal and exit handlers must not run here, because they clean up its files.
void detach_from_parent() {
  for (int signal = 1; signal < NSIG; ++signal) {
    if (std::signal(signal, SIG_DFL) == SIG_IGN) std::signal(signal, SIG_IGN);
  }
  disable_handler_guard();
  std::atexit([] { ::_exit(1); });
  const rlimit no_core{0, 0};
  ::setrlimit(RLIMIT_CORE, &no_core);
  const int null = ::open("/dev/null", O_RDWR);
  if (null < 0) return;
  for (const int stream : {STDIN_FILENO, STDOUT_FILENO, STDERR_FILENO}) ::dup2(null, stream);
}

void start_watchdog() {
  most_resident = peak_resident() + kMostGrowth;
  sigset_t none;
  sigemptyset(&none);
  ::sigprocmask(SIG_SETMASK, &none, nullptr);
  std::signal(SIGPROF, on_watchdog_tick);
  std::signal(SIGALRM, on_watchdog_tick);
  const itimerval ticks{{0, kTickMicros}, {0, kTickMicros}};
  ::setitimer(ITIMER_PROF, &ticks, nullptr);
  ::setitimer(ITIMER_REAL, &ticks, nullptr);
}

[[noreturn]] void work_as_child(std::span<std::byte> result, const IsolatedWork& work) {
  detach_from_parent();
  start_watchdog();
  try {
    work(result, reset_watchdog);
  } catch (...) {
    ::_exit(1);
  }
  ::_exit(0);
}

}  // namespace

void call_isolated(std::span<std::byte> result, const IsolatedWork& work) {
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
