#include "tools/files/debugger_job.h"

#include <fcntl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <chrono>
#include <csignal>
#include <cstdio>
#include <fstream>
#include <optional>

#include "sim/base/error.h"
#include "sim/base/json_writer.h"
#include "sim/base/strings.h"
#include "sim/core/node_error.h"
#include "sim/platform/platform.h"
#include "tools/files/typed_command.h"
#include "tools/process/interrupt.h"
#include "tools/process/search_path.h"

namespace ordain {
namespace {

// Makes `to` the terminal's foreground group, if `from` is.
void pass_terminal(pid_t from, pid_t to) {
  const int terminal = open("/dev/tty", O_RDWR | O_CLOEXEC);
  if (terminal < 0) return;
  const auto handler = std::signal(SIGTTOU, SIG_IGN);
  if (tcgetpgrp(terminal) == from) tcsetpgrp(terminal, to);
  std::signal(SIGTTOU, handler);
  close(terminal);
}

class DebuggerJob {
 public:
  enum class Place : uint8_t { foreground, background };

  DebuggerJob(const std::string& command, Place place) {
    const pid_t own_group = getpgrp();
    std::fflush(nullptr);
    id_ = fork();
    if (id_ < 0) throw RunAborted("Ordain cannot start a process for the debugger");
    setpgid(id_, id_);  // in both processes, since either may run first
    if (id_ != 0) return;
    platform::exit_with_parent();
    if (place == Place::foreground) pass_terminal(own_group, getpid());
    execl("/bin/sh", "sh", "-c", command.c_str(), nullptr);
    _exit(127);
  }
  DebuggerJob(const DebuggerJob&) = delete;
  DebuggerJob& operator=(const DebuggerJob&) = delete;
  ~DebuggerJob() {
    pass_terminal(id_, getpgrp());
    kill(-id_, SIGKILL);
    while (waitpid(id_, nullptr, 0) < 0 && errno == EINTR) continue;
  }

  // Waits briefly, and returns the exit status if there is one. The process stays unreaped, so that
  // no other group can get its id.
  std::optional<int> poll() const {
    constexpr useconds_t kNap = 10'000;
    usleep(kNap);
    if (interrupted()) throw Interrupted{};
    siginfo_t info{};
    if (waitid(P_PID, id_, &info, WEXITED | WNOHANG | WNOWAIT) < 0) return 1;
    if (info.si_pid == 0) return std::nullopt;
    return info.si_status + (info.si_code == CLD_EXITED ? 0 : 128);
  }

  // After Ctrl-Z, stops Ordain too, until the user's shell continues it.
  void follow_suspension() const {
    siginfo_t info{};
    if (waitid(P_PID, id_, &info, WSTOPPED | WNOHANG) < 0 || info.si_pid == 0) return;
    pass_terminal(id_, getpgrp());
    kill(0, SIGTSTP);
    pass_terminal(getpgrp(), id_);
    kill(-id_, SIGCONT);
  }

 private:
  pid_t id_ = 0;
};

}  // namespace

void require_typed_debugger(const std::string& typed) {
  const std::string program = typed.substr(0, typed.find(' '));
  if (program.find_first_of("=$~'\"\\;&|<>({") != program.npos) return;  // the shell decides
  const bool is_path = program.find('/') != program.npos;
  if (is_path ? access(program.c_str(), X_OK) == 0 : !find_in_path(program).empty()) return;
  throw InputError("--debugger", {"", "the program " + to_json(program) + " was not found", "",
                                  "install it, or name gdb, dlv or py-spy"});
}

std::string with_process_ids(const std::string& text, pid_t process, pid_t thread) {
  return replace_all(replace_all(text, "{pid}", std::to_string(process)), "{tid}",
                     std::to_string(thread));
}

std::string debugger_command(const std::string& typed, pid_t process, pid_t thread,
                             const DebuggerStart& start_of) {
  if (std::string filled = with_process_ids(typed, process, thread); filled != typed) return filled;
  const std::string program = typed.substr(0, typed.find(' ')), rest = typed.substr(program.size());
  const bool awaits_id = rest.ends_with(" -p") || rest.ends_with("-pid");
  if (!awaits_id && (rest.empty() || rest.starts_with(" -"))) {
    if (const std::string start = start_of(program); !start.empty()) return start + rest;
  }
  return typed + " " + std::to_string(process);
}

void require_debugger_success(int status, const char* advice) {
  if (status == 0) return;
  if (advice == nullptr) advice = "read its message above, or name another with --debugger";
  throw InputError("--debug",
                   {"", "the debugger exited with status " + std::to_string(status), "", advice});
}

int run_in_foreground(const std::string& command) {
  const DebuggerJob job("trap : INT QUIT; " + command, DebuggerJob::Place::foreground);
  for (;; job.follow_suspension()) {
    if (const std::optional<int> status = job.poll()) return *status;
  }
}

std::string run_unattended(const std::string& command, const std::filesystem::path& folder) {
  constexpr std::streamsize kMostBytes = 1 << 18, kShellBlock = 512;
  const auto deadline = std::chrono::steady_clock::now() + std::chrono::seconds(20);
  const DebuggerJob job("cd " + shell_quoted(folder.string()) + " && ulimit -c 0 && ulimit -f " +
                            std::to_string(kMostBytes / kShellBlock) +
                            " && exec /usr/bin/env -i PATH=\"$PATH\" HOME=\"$PWD\" " + command +
                            " </dev/null >output 2>/dev/null",
                        DebuggerJob::Place::background);
  while (!job.poll() && std::chrono::steady_clock::now() < deadline) continue;
  std::string out(kMostBytes, '\0');
  std::ifstream file(folder / "output");
  out.resize(file.read(out.data(), kMostBytes).gcount());
  return out;
}

}  // namespace ordain
