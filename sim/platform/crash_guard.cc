#include "sim/platform/crash_guard.h"

#include <dlfcn.h>

#include <array>
#include <csetjmp>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <mutex>
#include <string_view>
#include <utility>
#include <vector>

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
thread_local std::array<char, 400> crash_text;

void on_fatal_signal(int number, siginfo_t* info, void* /*context*/) {
  size_t i = 0;
  while (kFatalSignals.at(i).number != number) ++i;
  if (guard_exit != nullptr) {
    std::snprintf(crash_text.data(), crash_text.size(), "crashed with %s", kFatalSignals[i].name);
    siglongjmp(*guard_exit, 1);
  }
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

}  // namespace

std::string run_guarded(const std::function<void()>& work) {
  [[maybe_unused]] static const bool handled = handle_fatal_signals();
  thread_local const SignalStack stack;
  sigjmp_buf exit;
  const GuardScope scope(&exit);
  if (sigsetjmp(exit, 0) != 0) return crash_text.data();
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
  if (guard_exit != nullptr) {
    const char* name = file + (std::string_view(file).rfind('/') + 1);
    std::snprintf(crash_text.data(), crash_text.size(), "failed the assertion `%s` at %s:%u",
                  condition, name, line);
    siglongjmp(*guard_exit, 1);
  }
  using Original = void (*)(const char*, const char*, unsigned, const char*);
  if (void* original = dlsym(RTLD_NEXT, "__assert_fail"))
    reinterpret_cast<Original>(original)(condition, file, line, function);
  std::fprintf(stderr, "%s:%u: Assertion `%s' failed.\n", file, line, condition);
  std::abort();
}
#endif

}  // namespace ordain::platform
