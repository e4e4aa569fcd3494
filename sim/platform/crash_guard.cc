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

#include "sim/base/user_code.h"
#include "sim/platform/handler_guard.h"
#include "sim/platform/handler_output.h"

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
thread_local CrashNote own_crash;
thread_local bool has_failed_assertion = false;  // the next signal is that of the assertion
CrashNote* child_crash = nullptr;                // null unless a parent watches this process

std::atomic<bool> guards_handlers = false, is_handler_guard_disabled = false;

bool is_in_guarded_handler() {
  return handler_exit.is_set() && guards_handlers && !is_handler_guard_disabled;
}

void publish_user_code() {
  const detail::UserCode* code = detail::running_user_code;
  if (code == nullptr || handler_exit.is_set()) return;
  const auto write = [code](auto& to) {
    // The name comes last, because the user's name() may crash too.
    to.assign({code->what()});
    if (const std::string_view name = code->name(); !name.empty())
      to.assign({code->what(), " ", name});
  };
  if (child_crash != nullptr) return write(child_crash->user_code);
  handler_record().node = {};  // a worker shares only this record
  write(handler_record().handler);
}

// The first cause counts, because another signal handler may go on to abort or exit.
void publish_crash() {
  if (!child_crash->what.empty()) ::_exit(1);
  *child_crash = own_crash;
  std::fflush(stdout);
  publish_user_code();
}

void note_failed_check(std::initializer_list<std::string_view> what, std::string_view file,
                       unsigned line) {
  own_crash = {};
  own_crash.what.assign(what);
  own_crash.place.assign({" at ", file.substr(file.rfind('/') + 1), ":", std::to_string(line)});
}

void on_fatal_signal(int number, siginfo_t* info, void* /*context*/) {
  size_t i = 0;
  while (kFatalSignals.at(i).number != number) ++i;
  const bool is_fault = info->si_code > 0 && info->si_code != SI_USER;
  if (!std::exchange(has_failed_assertion, false)) {
    own_crash = {{}, {}, number, is_fault ? reinterpret_cast<uintptr_t>(info->si_addr) : 0};
    own_crash.what.assign({"crashed with ", kFatalSignals[i].name});
  }
  if (guard_exit != nullptr) siglongjmp(*guard_exit, 1);
  if (child_crash != nullptr) {
    publish_crash();
  } else if (is_fault || info->si_pid == ::getpid()) {
    if (is_in_guarded_handler()) {
      handler_exit.call = CallState::none;
      ORDAIN_JUMP(handler_exit.target);
    }
  }
  // A faulting instruction runs again after the return, but a signal that was sent does not.
  sigaction(number, &earlier_fatal_actions.at(i), nullptr);
  if (child_crash == nullptr) publish_user_code();
  if (number == SIGABRT || info->si_code <= 0) raise(number);
}

bool handle_fatal_signals() {
  struct sigaction action {};
  action.sa_sigaction = on_fatal_signal;
  // Without SA_NODEFER, each sigsetjmp would need a system call to save the signal mask.
  action.sa_flags = SA_SIGINFO | SA_ONSTACK | SA_NODEFER;
  for (size_t i = 0; i < kFatalSignals.size(); ++i) {
    struct sigaction earlier {};
    sigaction(kFatalSignals[i].number, &action, &earlier);
    if (earlier.sa_sigaction != on_fatal_signal) earlier_fatal_actions[i] = earlier;
  }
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
  handler_record().has_handlers = true;
  static const bool may_guard = guards_handlers = !has_foreign_signal_handler();
  if (may_guard && !is_handler_guard_disabled) prepare_thread();
}

void disable_handler_guard() { is_handler_guard_disabled = true; }

CrashCause last_crash() {
  require_unlocked_allocator();
  return own_crash.cause();
}

CrashCause CrashNote::cause() const {
  if (has_hung) return {"hangs", "", true};
  if (is_just_beyond_stack(address)) return {"overflowed its stack", ""};
  return {what.str(), place.str()};
}

void give_up() {
  if (child_crash != nullptr) child_crash->has_given_up = true;
  ::_exit(1);
}

void end_hung_child() {
  handler_record().has_hung = true;
  if (child_crash == nullptr) ::_exit(1);
  if (child_crash->what.empty()) child_crash->has_hung = true;  // or a sanitizer's report is slow
  std::fflush(stdout);
  ::_exit(1);
}

void note_crash_in(CrashNote* note) {
  is_handler_guard_disabled = note != nullptr;
  child_crash = note;
  if (note == nullptr) return;
  prepare_thread();
  handle_fatal_signals();  // the program may have replaced them
  // A sanitizer ends the process without a signal or an exit handler.
  if (void* set_callback = ::dlsym(RTLD_DEFAULT, "__sanitizer_set_death_callback"))
    reinterpret_cast<void (*)(void (*)())>(set_callback)(publish_user_code);
  // It runs before the parent's exit handlers, which would clean up the parent's files.
  const auto on_exit = [] {
    if (child_crash == nullptr) return;
    own_crash = {};
    own_crash.what.assign({"called exit()"});
    publish_crash();
    ::_exit(1);
  };
  std::atexit(on_exit);
#ifdef __GLIBC__
  std::at_quick_exit(on_exit);
#endif
}

std::string_view crash_signal_name(int signal) {
  for (const FatalSignal& fatal : kFatalSignals) {
    if (fatal.number == signal) return fatal.name;
  }
  return signal == SIGTRAP ? "SIGTRAP" : signal == SIGSYS ? "SIGSYS" : "";
}

std::string run_guarded(const std::function<void()>& work) {
  prepare_thread();
  sigjmp_buf exit;
  const GuardScope scope(&exit);
  if (sigsetjmp(exit, 0) != 0) return own_crash.what.str() + own_crash.place.str();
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
  if (guard_exit != nullptr || child_crash != nullptr ||
      (is_in_guarded_handler() && !has_foreign_signal_handler())) {
    note_failed_check({"failed the assertion `", condition, "`"}, file, line);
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

// UndefinedBehaviorSanitizer calls this before a report, and by default continues afterwards. A
// worker's output is discarded, so nobody would learn of it. Clang's runtime keeps its own hook.
// NOLINTNEXTLINE(bugprone-reserved-identifier,readability-identifier-naming)
extern "C" [[gnu::weak]] void __ubsan_on_report() {
  if (!handler_exit.is_set() || !is_handler_guard_disabled || !stops_at_undefined_behaviour) return;
  const char* options = std::getenv("UBSAN_OPTIONS");
  for (const char* refusal : {"halt_on_error=0", "halt_on_error=false", "halt_on_error=no"}) {
    if (options != nullptr && std::strstr(options, refusal) != nullptr) return;
  }
  using Reader = void (*)(const char**, const char**, const char**, unsigned*, unsigned*, char**);
  void* reader = dlsym(RTLD_DEFAULT, "__ubsan_get_current_report_data");
  if (reader == nullptr) return;
  const char *kind = "", *message = "", *file = "";
  unsigned line = 0, column = 0;
  char* address = nullptr;
  reinterpret_cast<Reader>(reader)(&kind, &message, &file, &line, &column, &address);
  note_failed_check({"failed a sanitizer's check (UndefinedBehaviorSanitizer: ", kind, ")"}, file,
                    line);
  std::fprintf(own_stream(stderr), "%s:%u:%u: runtime error: %s\n", file, line, column, message);
  if (child_crash != nullptr) publish_crash();
  ::_exit(1);
}
#endif

}  // namespace ordain::platform
