#include "sim/platform/disposable_child.h"

#include <fcntl.h>
#include <sys/resource.h>
#include <sys/time.h>
#include <unistd.h>

#include <atomic>
#include <csignal>

#include "sim/platform/handler_guard.h"
#include "sim/platform/handler_output.h"
#include "sim/platform/watchdog.h"

namespace ordain::platform {
namespace {

constexpr Duration kLimitTick = milliseconds(100);
constexpr uint64_t kMostGrowth = uint64_t{2} << 30;

std::atomic<int64_t> wall_ns_left = 0;
std::atomic<uint64_t> most_resident = 0;

uint64_t peak_resident_bytes() {
#ifdef __APPLE__
  constexpr uint64_t kUnit = 1;
#else
  constexpr uint64_t kUnit = 1024;
#endif
  rusage usage{};
  ::getrusage(RUSAGE_SELF, &usage);
  return static_cast<uint64_t>(usage.ru_maxrss) * kUnit;
}

void on_limit_tick(int signal) {
  if (signal == SIGALRM && (wall_ns_left -= kLimitTick.ns) < 0) give_up();
  if (peak_resident_bytes() > most_resident) give_up();
}

}  // namespace

void detach_child(int output) {
  forget_handler_output();
  const rlimit no_core{0, 0};
  ::setrlimit(RLIMIT_CORE, &no_core);
  const int null = ::open("/dev/null", O_RDWR);
  if (null < 0) return;
  ::dup2(null, STDIN_FILENO);
  for (const int stream : {STDOUT_FILENO, STDERR_FILENO})
    ::dup2(output < 0 ? null : output, stream);
}

void limit_child(Duration wall) {
  expect_progress_within(wall);
  most_resident = peak_resident_bytes() + kMostGrowth;
  sigset_t none;
  sigemptyset(&none);
  ::sigprocmask(SIG_SETMASK, &none, nullptr);
  start_watchdog();
  std::signal(SIGPROF, on_limit_tick);
  constexpr timeval kTick{0, kLimitTick.ns / 1000};
  const itimerval ticks{kTick, kTick};
  ::setitimer(ITIMER_PROF, &ticks, nullptr);
  if (wall == kForever) return;
  std::signal(SIGALRM, on_limit_tick);
  ::setitimer(ITIMER_REAL, &ticks, nullptr);
}

void expect_progress_within(Duration wall) {
  wall_ns_left.store(wall.ns, std::memory_order_relaxed);
}

}  // namespace ordain::platform
