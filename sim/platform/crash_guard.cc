#include "sim/platform/crash_guard.h"

#include <dlfcn.h>
#include <sys/resource.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <atomic>
#include <csetjmp>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <ctime>
#include <mutex>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/platform/handler_guard.h"

namespace ordain::platform {
namespace {

struct FatalSignal {
  int number;
  const char* name;
};
constexpr std::array<FatalSignal, 5> kFatalSignals{{{SIGSEGV, "SIGSEGV"},
                                                    {SIGBUS, "SIGBUS"},
                                                    {SIGFPE, "SIGFPE"},
                                                    {SIGILL, "SIGILL"},
                                                    {SIGABRT, "SIGABRT"}}};
std::array<struct sigaction, kFatalSignals.size()> earlier_fatal_actions;

thread_local sigjmp_buf* guard_exit = nullptr;  // null outside run_guarded()
thread_local std::array<char, 400> crash_text, crash_place;
thread_local bool has_failed_assertion = false;  // the next signal is that of the assertion
thread_local uintptr_t fault_address = 0;

std::atomic<bool> guards_handlers = false, is_handler_guard_disabled = false;
std::atomic<uint64_t> handler_crashes = 0;
thread_local std::array<char, 600> survived_crash;  // empty if there was none

bool is_in_guarded_handler() {
  return handler_exit.is_set && guards_handlers && !is_handler_guard_disabled;
}

void print_survived_crash() {
  if (survived_crash.front() == 0) return;
  for (const char* text :
       {"error: memory is probably corrupt, since ", std::as_const(survived_crash).data(),
        "\n       To find the cause, build with -fsanitize=address.\n"}) {
    if (::write(STDERR_FILENO, text, std::strlen(text)) < 0) return;
  }
}

void on_fatal_signal(int number, siginfo_t* info, void* /*context*/) {
  size_t i = 0;
  while (kFatalSignals.at(i).number != number) ++i;
  if (!std::exchange(has_failed_assertion, false)) {
    std::snprintf(crash_text.data(), crash_text.size(), "crashed with %s", kFatalSignals[i].name);
    crash_place.front() = 0;
  }
  if (guard_exit != nullptr) siglongjmp(*guard_exit, 1);
  const bool is_fault = info->si_code > 0 && info->si_code != SI_USER;
  if (is_in_guarded_handler() && (is_fault || info->si_pid == ::getpid())) {
    fault_address = is_fault ? reinterpret_cast<uintptr_t>(info->si_addr) : 0;
    handler_exit.is_set = false;
    ++handler_crashes;
    std::snprintf(survived_crash.data(), survived_crash.size(), "a handler %s", crash_text.data());
    ORDAIN_JUMP(handler_exit.target);
  }
  print_survived_crash();
  // A faulting instruction runs again after the return, but a signal that was sent does not.
  sigaction(number, &earlier_fatal_actions.at(i), nullptr);
  if (number == SIGABRT || info->si_code <= 0) raise(number);
}

bool handle_fatal_signals() {
  struct sigaction action {};
  action.sa_sigaction = on_fatal_signal;
  // Without SA_NODEFER, each sigsetjmp would need a system call to save the signal mask.
  action.sa_flags = SA_SIGINFO | SA_ONSTACK | SA_NODEFER;
  for (size_t i = 0; i < kFatalSignals.size(); ++i)
    sigaction(kFatalSignals[i].number, &action, &earlier_fatal_actions[i]);
  return true;
}

// Lets this thread handle the overflow of its own stack.
class SignalStack {
 public:
  SignalStack() {
    stack_t stack{};
    if (sigaltstack(nullptr, &stack) != 0 || (stack.ss_flags & SS_DISABLE) == 0) return;
    memory_.resize(kBytes);
    stack = {};
    stack.ss_sp = memory_.data();
    stack.ss_size = kBytes;
    sigaltstack(&stack, nullptr);
  }
  SignalStack(const SignalStack&) = delete;
  SignalStack& operator=(const SignalStack&) = delete;
  ~SignalStack() {
    stack_t none{};
    none.ss_flags = SS_DISABLE;
    if (!memory_.empty()) sigaltstack(&none, nullptr);
  }

 private:
  static constexpr size_t kBytes = size_t{128} << 10;
  std::vector<char> memory_;
};

class GuardScope {
 public:
  explicit GuardScope(sigjmp_buf* exit) : outer_(std::exchange(guard_exit, exit)) {}
  GuardScope(const GuardScope&) = delete;
  GuardScope& operator=(const GuardScope&) = delete;
  ~GuardScope() { guard_exit = outer_; }

 private:
  sigjmp_buf* outer_;
};

void prepare_thread() {
  [[maybe_unused]] static const bool handled = handle_fatal_signals();
  thread_local const SignalStack stack;
}

bool has_foreign_signal_handler() {
  for (size_t i = 0; i < kFatalSignals.size(); ++i) {
    struct sigaction action {};
    sigaction(kFatalSignals[i].number, nullptr, &action);
    if (action.sa_sigaction == on_fatal_signal) action = earlier_fatal_actions[i];
    if (action.sa_handler != SIG_DFL) return true;
  }
  return false;
}

bool is_just_beyond_stack(uintptr_t address) {
  constexpr rlim_t kLargestStack = rlim_t{1} << 30, kLargestFrame = rlim_t{1} << 20;
  rlimit limit{};
  ::getrlimit(RLIMIT_STACK, &limit);
  const auto here = reinterpret_cast<uintptr_t>(&limit);
  return address < here && here - address < std::min(limit.rlim_cur, kLargestStack) + kLargestFrame;
}

// If the process has had threads, a crash inside malloc() leaves it locked. This function then
// aborts the process, which would otherwise hang.
void require_unlocked_allocator() {
#ifdef __linux__
  sigevent event{};
  event.sigev_notify = SIGEV_SIGNAL;
  event.sigev_signo = SIGABRT;
  int timer = 0;
  if (::syscall(SYS_timer_create, CLOCK_MONOTONIC, &event, &timer) != 0) return;
  const itimerspec deadline{{}, {10, 0}};
  ::syscall(SYS_timer_settime, timer, 0, &deadline, nullptr);
  void* volatile block = std::malloc(size_t{16} << 10);  // too large for a thread's cache
  std::free(block);
  ::syscall(SYS_timer_delete, timer);
#endif
}

}  // namespace

void prepare_handler_guard() {
  static const bool may_guard = guards_handlers = !has_foreign_signal_handler();
  if (may_guard && !is_handler_guard_disabled) prepare_thread();
}

void disable_handler_guard() {
  is_handler_guard_disabled = true;
  survived_crash.front() = 0;
}

CrashCause last_crash() {
  require_unlocked_allocator();
  if (is_just_beyond_stack(fault_address)) return {"overflowed its stack", ""};
  return {crash_text.data(), crash_place.data()};
}

void remember_crash(const std::string& description) {
  std::snprintf(survived_crash.data(), survived_crash.size(), "%s", description.c_str());
}

uint64_t survived_handler_crashes() { return handler_crashes; }

std::string run_guarded(const std::function<void()>& work) {
  prepare_thread();
  sigjmp_buf exit;
  const GuardScope scope(&exit);
  if (sigsetjmp(exit, 0) != 0) return std::string(crash_text.data()) + crash_place.data();
  work();
  return "";
}

void abandon(const void* object) {
  static std::mutex mutex;
  static auto* const abandoned = new std::vector<const void*>;
  const std::lock_guard lock(mutex);
  abandoned->push_back(object);
}

#ifdef __GLIBC__
// Replaces the function behind glibc's assert(), also for shared libraries. A guarded failure then
// has its text in the report, and not on standard error in each of the shrinker's replays.
// NOLINTNEXTLINE(bugprone-reserved-identifier,readability-identifier-naming)
extern "C" [[gnu::weak]] void __assert_fail(const char* condition, const char* file, unsigned line,
                                            const char* function) noexcept {
  if (guard_exit != nullptr || (is_in_guarded_handler() && !has_foreign_signal_handler())) {
    const char* name = file + (std::string_view(file).rfind('/') + 1);
    std::snprintf(crash_text.data(), crash_text.size(), "failed the assertion `%s`", condition);
    std::snprintf(crash_place.data(), crash_place.size(), " at %s:%u", name, line);
    if (guard_exit != nullptr) siglongjmp(*guard_exit, 1);
    has_failed_assertion = true;
    raise(SIGABRT);  // a debugger stops here
  }
  using Original = void (*)(const char*, const char*, unsigned, const char*);
  if (void* original = dlsym(RTLD_NEXT, "__assert_fail"))
    reinterpret_cast<Original>(original)(condition, file, line, function);
  std::fprintf(stderr, "%s:%u: Assertion `%s' failed.\n", file, line, condition);
  std::abort();
}
#endif

}  // namespace ordain::platform
