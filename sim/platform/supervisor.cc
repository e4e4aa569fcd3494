#include "sim/platform/supervisor.h"

#include <dlfcn.h>
#include <fcntl.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include <atomic>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <utility>

#include "sim/platform/child_ahead.h"
#include "sim/platform/platform.h"
#include "sim/platform/sanitizer_error.h"
#include "sim/platform/watchdog.h"

namespace ordain::platform {
namespace {

// A handler may exit with any status, so all that the parent must know is in this shared memory.
struct SharedState {
  CrashNote crash;
  HandlerRecord handlers;
  uint64_t writes = 0, runs = 0;  // that have been shown
  bool has_found_failure = false, has_reported = false, has_finished = false;
  std::atomic<bool> has_repeated_crash = false;
  std::optional<int> status;  // that main() has returned, once only a leak check is left
};

// A child inherits this.
struct Supervision {
  SharedState* shared = nullptr;
  pid_t launcher = 0;  // the parent of the program's first process
  uint64_t writes = 0, runs = 0;
  std::string crash_in_repetition;
  bool has_dead_child = false;
  bool has_ended = false;  // an earlier command's parents still wait for this process
  SharedState* of_leak_check = nullptr;
  std::optional<int> returned;  // by main()
};
Supervision& supervision = *new Supervision;  // is read after the static destructors

// This runs after the program's destructors and exit handlers, so a failure of theirs keeps its own
// status. The sanitizer has registered its leak check before them, so that runs later still.
[[gnu::destructor]] void keep_status_during_leak_check() {
  if (supervision.returned) supervision.of_leak_check->status = supervision.returned;
}

bool has_other_threads() {
  std::error_code none;
  const std::filesystem::directory_iterator threads("/proc/self/task", none);
  return std::distance(begin(threads), end(threads)) > 1;
}

bool has_subprocesses() {
  siginfo_t any{};
  return ::waitid(P_ALL, 0, &any, WEXITED | WNOHANG | WNOWAIT) == 0;
}

bool can_fork() {
  return !supervision.has_ended && !is_under_debugger() && !has_other_threads() &&
         !has_subprocesses();
}

// Launchers such as ctest and flock leak their descriptors. One that a shell opens for the program,
// as in `3>log`, is not open in the shell itself.
bool is_own_file(int file) {
  struct stat own {
  }, launchers{};
  if (::fstat(file, &own) != 0) return false;
  if (!S_ISREG(own.st_mode) && (::fcntl(file, F_GETFL) & O_ACCMODE) != O_WRONLY) return false;
  const std::string path =
      "/proc/" + std::to_string(supervision.launcher) + "/fd/" + std::to_string(file);
  return ::stat(path.c_str(), &launchers) != 0 || launchers.st_dev != own.st_dev ||
         launchers.st_ino != own.st_ino;
}

[[noreturn]] void end_like(int status, const SharedState& shared) {
  // A leak check runs after main(), and would replace its status.
  if (!WIFSIGNALED(status) || shared.status) ::_exit(shared.status.value_or(WEXITSTATUS(status)));
  sigset_t none;
  sigemptyset(&none);
  std::signal(WTERMSIG(status), SIG_DFL);
  ::sigprocmask(SIG_SETMASK, &none, nullptr);
  ::raise(WTERMSIG(status));
  ::_exit(1);
}

// Passes on signals until the child ends. Returns its status, as from waitpid().
int wait_for(pid_t child, const sigset_t& signals, const SharedState& shared, bool& interrupted) {
  int status = 0, signal = 0;
  while (::waitpid(child, &status, WNOHANG) == 0) {
    if (::sigwait(&signals, &signal) != 0 || signal == SIGCHLD) continue;
    interrupted |= signal == SIGINT || signal == SIGTERM;
    ::kill(child, signal);
    if (crash_signal_name(signal).empty()) continue;
    // It was sent from outside, as by `timeout -s ABRT`, so the child's death is no crash.
    ::waitpid(child, &status, 0);
    end_like(status, shared);
  }
  return status;
}

// Returns "" if the command has finished, or if a signal from outside has ended it.
std::string cause_of_death(int status, const SharedState& shared) {
  if (shared.has_finished) return "";
  if (shared.crash.has_hung || !shared.crash.what.empty())
    return shared.crash.cause().what + shared.crash.cause().place;
  if (WIFEXITED(status)) return "exited with status " + std::to_string(WEXITSTATUS(status));
  const std::string name(crash_signal_name(WTERMSIG(status)));
  return name.empty() ? "" : "crashed with " + name;
}

bool is_new(uint64_t& own, uint64_t& shown) {
  if (++own <= shown) return false;
  shown = own;
  return true;
}

}  // namespace

std::optional<Death> fork_supervised() {
  if (!can_fork()) return std::nullopt;
  SharedState* shared = supervision.shared;
  if (shared == nullptr) {
    void* memory = ::mmap(nullptr, sizeof(SharedState), PROT_READ | PROT_WRITE,
                          MAP_SHARED | MAP_ANONYMOUS, -1, 0);
    if (memory == MAP_FAILED) return std::nullopt;
    shared = new (memory) SharedState;
    supervision.launcher = ::getppid();
  }
  sigset_t signals, earlier;
  sigfillset(&signals);
  for (const int stop : {SIGTSTP, SIGTTIN, SIGTTOU}) sigdelset(&signals, stop);  // for job control
  ::sigprocmask(SIG_SETMASK, &signals, &earlier);
  struct sigaction waits {
  }, on_child{};
  waits.sa_handler = [](int) {};  // a program that ignores SIGCHLD gets no status
  ::sigaction(SIGCHLD, &waits, &on_child);
  std::fflush(nullptr);
  const pid_t child = ::fork();
  bool interrupted = false;
  const int status = child > 0 ? wait_for(child, signals, *shared, interrupted) : 0;
  const std::string cause = child > 0 ? cause_of_death(status, *shared) : "";
  if (child > 0 && cause.empty()) end_like(status, *shared);
  ::sigaction(SIGCHLD, &on_child, nullptr);
  ::sigprocmask(SIG_SETMASK, &earlier, nullptr);
  if (child == 0) {
    exit_with_parent();
    supervision.shared = shared;
    share_handler_record(&shared->handlers);
    note_crash_in(&shared->crash);
    start_watchdog();
  }
  if (child <= 0) return std::nullopt;
  supervision.has_dead_child = true;
  Death out{cause, shared->crash.user_code.str(), shared->handlers, shared->has_found_failure,
            shared->has_reported};
  out.has_hung = shared->crash.has_hung;
  out.is_interrupted = interrupted;
  shared->crash = {};
  shared->handlers = {};
  return out;
}

bool is_supervised() { return supervision.shared != nullptr; }

bool can_execute_again() {
  for (int file = STDERR_FILENO + 1; file < kDivertedDescriptors; ++file) {
    if (is_own_file(file)) return false;
  }
  return can_fork();
}

void finish_supervision() {
  if (!is_supervised()) return;
  supervision.shared->has_finished = true;
#ifdef __GLIBC__
  const auto keep = [](int status, void* shared) {
    supervision.of_leak_check = static_cast<SharedState*>(shared);
    supervision.returned = status;
  };
  if (::dlsym(RTLD_DEFAULT, "__lsan_do_leak_check") != nullptr) ::on_exit(keep, supervision.shared);
#endif
  stop_watchdog();
  share_handler_record(nullptr);
  leave_supervision();
  supervision.has_ended = true;
}

void leave_supervision() {
  if (is_supervised()) note_crash_in(nullptr);
  supervision = {};
}

bool may_repeat_failure() {
  if (is_supervised()) supervision.shared->has_found_failure = true;
  return crash_in_repetition().empty();
}

void forbid_repetitions(std::string crash) { supervision.crash_in_repetition = std::move(crash); }

const std::string& crash_in_repetition() { return supervision.crash_in_repetition; }

void note_repeated_crash() {
  if (is_supervised()) supervision.shared->has_repeated_crash = true;
}

bool has_repeated_crash() { return is_supervised() && supervision.shared->has_repeated_crash; }

bool is_new_write() {
  return !is_supervised() || is_new(supervision.writes, supervision.shared->writes);
}

void begin_last_report() {
  if (!is_supervised()) return;
  supervision.writes = supervision.shared->writes;
  supervision.shared->has_reported = true;
}

bool take_shown_run() {
  return is_supervised() && !is_new(supervision.runs, supervision.shared->runs);
}

// A sanitizer's report gets through even if no run is shown.
bool take_shown_crash(const std::string& output) {
  return std::exchange(supervision.has_dead_child, false) && is_supervised() &&
         (supervision.shared->runs > 0 || !sanitizer_error(output).empty());
}

bool is_under_debugger() {
  std::ifstream status("/proc/self/status");
  for (std::string word; status >> word;) {
    if (word == "TracerPid:") return status >> word && word != "0";
  }
  return false;
}

}  // namespace ordain::platform
