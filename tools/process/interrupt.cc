#include "tools/process/interrupt.h"

#include <sys/time.h>
#include <unistd.h>

#include <array>
#include <atomic>
#include <chrono>
#include <csignal>
#include <cstring>
#include <thread>
#include <utility>

#include "sim/base/strings.h"
#include "sim/platform/supervisor.h"
#include "tools/process/run_deadline.h"

namespace ordain {
namespace {

volatile std::sig_atomic_t pressed = 0;
bool catches_all = false;
std::atomic<const char*> deadline_message = nullptr;  // null: there is no deadline
struct FirstInterrupt {
  std::atomic<std::chrono::steady_clock::time_point> time{};
  std::atomic<int> ticks = 0;  // of the deadline's timer
};
FirstInterrupt first_interrupt;
std::function<void()> heartbeat_listener;
const pid_t kMainProcess = ::getpid();
const std::thread::id kMainThread = std::this_thread::get_id();

void set_deadline_timer(suseconds_t microseconds) {
  const itimerval setting{{0, microseconds}, {0, microseconds}};
  ::setitimer(ITIMER_REAL, &setting, nullptr);
}

void cancel_deadline() {
  if (deadline_message.exchange(nullptr) != nullptr && pressed != 0) set_deadline_timer(0);
}

// The first signal starts the timer, and the timer's own signals end the process. They are several,
// so that a process that has waited for a processor can still notice the interrupt.
void enforce_deadline(int signal) {
  constexpr suseconds_t kTick = 100'000;
  constexpr int kTicks = 8;
  const char* message = deadline_message;
  if (message == nullptr || (catches_all && ::getpid() != kMainProcess)) return;
  if (pressed == 0) return set_deadline_timer(kTick);
  if (signal != SIGALRM || ++first_interrupt.ticks < kTicks) return;
  if (platform::is_supervised()) ::_exit(kInterruptedStatus);  // the parent reports it
  [[maybe_unused]] const ssize_t written = ::write(STDERR_FILENO, message, std::strlen(message));
  ::_exit(kInterruptedStatus);
}

// `timeout` sends its signal twice, and a supervisor passes on what its child has also received.
void on_interrupt(int signal) {
  constexpr std::chrono::seconds kSameInterrupt{1};
  const auto now = std::chrono::steady_clock::now();
  if (pressed == 0) {
    first_interrupt.time = now;
    std::signal(SIGALRM, enforce_deadline);
    enforce_deadline(signal);
    pressed = 1;
  } else if (signal == SIGINT && now - first_interrupt.time.load() > kSameInterrupt) {
    std::signal(signal, SIG_DFL);
    std::raise(signal);
  }
}

// The program cannot go on after a fault of its own, but it can if kill(1) sent the same signal.
void on_any_signal(int signal, siginfo_t* info, void* /*context*/) {
  enforce_deadline(signal);
  pressed = 1;
  if (!is_crash_signal(signal) || info->si_code == SI_USER) return;
  std::signal(signal, SIG_DFL);
  std::raise(signal);
}

// Unlike SIG_IGN, a handler is not inherited by the programs that this one starts.
void on_failed_write(int /*signal*/) {}

}  // namespace

bool is_crash_signal(int signal) {
  constexpr std::array kFaults{SIGABRT, SIGBUS, SIGFPE, SIGILL, SIGSEGV, SIGSYS, SIGTRAP};
  return is_listed(signal, kFaults);
}

void catch_interrupts() {
  if (catches_all) return;
  if (pressed == 0) deadline_message = "interrupted\n";
  std::signal(SIGINT, on_interrupt);
  std::signal(SIGTERM, on_interrupt);
}

bool interrupted() {
  if (pressed == 0) return false;
  cancel_deadline();
  return true;
}

void heartbeat() {
  if (std::this_thread::get_id() != kMainThread) return;
  static std::chrono::steady_clock::time_point next;
  const auto now = std::chrono::steady_clock::now();
  if (pressed == 0 && now < next) return;
  next = now + std::chrono::milliseconds(100);
  if (::getpid() != kMainProcess) return;
  if (interrupted() || RunDeadline::has_passed()) throw Interrupted{};
  if (heartbeat_listener) heartbeat_listener();
}

void set_heartbeat_listener(std::function<void()> listener) {
  heartbeat_listener = std::move(listener);
}

InterruptDeadline::InterruptDeadline(std::string message) : message_(std::move(message)) {
  deadline_message = message_.c_str();
}

InterruptDeadline::~InterruptDeadline() { cancel_deadline(); }

void catch_all_signals() {
  constexpr std::array kHarmless{SIGCHLD, SIGCONT, SIGTSTP, SIGTTIN, SIGTTOU, SIGURG, SIGWINCH};
  if (!std::exchange(catches_all, true)) cancel_deadline();
  std::signal(SIGXFSZ, on_failed_write);
  struct sigaction action {};
  action.sa_sigaction = on_any_signal;
  action.sa_flags = SA_SIGINFO;  // without SA_RESTART: a write to a full pipe must return
  for (int signal = 1; signal < NSIG; ++signal) {
    struct sigaction before {};
    if (is_listed(signal, kHarmless) || ::sigaction(signal, nullptr, &before) != 0) continue;
    if (before.sa_handler == SIG_DFL || signal == SIGINT || signal == SIGTERM) {
      ::sigaction(signal, &action, nullptr);
    }
  }
}

void survive_failed_writes() {
  for (const int signal : {SIGPIPE, SIGXFSZ}) {
    struct sigaction before {};
    if (::sigaction(signal, nullptr, &before) != 0) continue;
    // A handler of the program that uses the library stays.
    if (before.sa_handler == SIG_DFL || before.sa_sigaction == on_any_signal) {
      std::signal(signal, on_failed_write);
    }
  }
}

}  // namespace ordain
