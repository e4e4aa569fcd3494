#include "sim/platform/watchdog.h"

#include <dlfcn.h>
#include <sys/time.h>

#include <algorithm>
#include <atomic>
#include <csignal>
#include <ctime>

#include "sim/platform/handler_guard.h"

namespace ordain::platform {
namespace {

struct Watchdog {
  std::atomic<bool> is_started = false, is_ticking = false, expects_hang = false;
  std::atomic<int64_t> limit_ns = kForever.ns, longest_call_ns = 0;
};
Watchdog call_watchdog;

int64_t cpu_ns_of_thread() {
  timespec now{};
  ::clock_gettime(CLOCK_THREAD_CPUTIME_ID, &now);
  return seconds(now.tv_sec).ns + now.tv_nsec;
}

void sample_call(int /*signal*/) {
  // A report repeats its run some dozens of times, which together may take about one limit.
  constexpr int64_t kShareIfExpected = 100, kMargin = 4;
  const bool was_sampled = is_in_limited_call() && handler_exit.call == CallState::sampled;
  handler_record().is_in_long_call = was_sampled;
  if (!is_in_limited_call()) return;
  if (!was_sampled) {
    handler_exit.call = CallState::sampled;
    handler_exit.sampled_at_ns = cpu_ns_of_thread();
    return;
  }
  const int64_t used = cpu_ns_of_thread() - handler_exit.sampled_at_ns;
  const int64_t limit = call_watchdog.limit_ns, longest = call_watchdog.longest_call_ns;
  if (used > limit) end_hung_child();
  if (!call_watchdog.expects_hang) {
    call_watchdog.longest_call_ns = std::max(longest, used);
  } else if (used > std::max(limit / kShareIfExpected, longest * kMargin)) {
    end_hung_child();
  }
}

// The timer waits for a limit, because its signal would disturb the host of a program.
void tick_if_needed() {
  if (!call_watchdog.is_started || call_watchdog.limit_ns == kForever.ns) return;
  if (call_watchdog.is_ticking.exchange(true)) return;
  std::signal(SIGVTALRM, sample_call);
  sigset_t own;
  sigemptyset(&own);
  sigaddset(&own, SIGVTALRM);
  ::pthread_sigmask(SIG_UNBLOCK, &own, nullptr);
  constexpr timeval kSamplingPeriod{0, 10'000};
  const itimerval ticks{kSamplingPeriod, kSamplingPeriod};
  ::setitimer(ITIMER_VIRTUAL, &ticks, nullptr);
}

bool has_slow_sanitizer() {
  static const bool has = ::dlsym(RTLD_DEFAULT, "__asan_init") != nullptr ||
                          ::dlsym(RTLD_DEFAULT, "__tsan_init") != nullptr ||
                          ::dlsym(RTLD_DEFAULT, "__msan_init") != nullptr;
  return has;
}

}  // namespace

void start_watchdog() {
  call_watchdog.is_started = true;
  call_watchdog.is_ticking = false;  // a child inherits no timer
  tick_if_needed();
}

void stop_watchdog() {
  constexpr itimerval kNever{};
  call_watchdog.is_started = false;
  if (call_watchdog.is_ticking.exchange(false)) ::setitimer(ITIMER_VIRTUAL, &kNever, nullptr);
}

void limit_handler_calls(Duration limit) {
  constexpr int64_t kSanitizersSlowdown = 5;
  if (limit != kForever && has_slow_sanitizer()) limit = limit * kSanitizersSlowdown;
  if (call_watchdog.limit_ns == limit.ns) return;
  call_watchdog.limit_ns = limit.ns;
  tick_if_needed();
}

void expect_hang(bool is_expected) { call_watchdog.expects_hang = is_expected; }

bool is_in_limited_call() { return handler_exit.is_set() && call_watchdog.limit_ns != kForever.ns; }

}  // namespace ordain::platform
