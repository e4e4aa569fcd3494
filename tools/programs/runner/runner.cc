#include "tools/programs/runner/runner.h"

#include "sim/core/node_error.h"

// On other systems, the build compiles only this file, mounts.cc and test_results.cc.
#if defined(__linux__) && (defined(__x86_64__) || defined(__aarch64__))

#include <unistd.h>

#include <cstdlib>

#include "tools/programs/runner/files/hidden_paths.h"
#include "tools/programs/runner/files/paths.h"
#include "tools/programs/runner/supervision/janitor.h"
#include "tools/programs/runner/supervision/probe.h"
#include "tools/programs/runner/supervision/user_scope.h"
#include "tools/programs/runner/traced_program.h"

namespace ordain::runner {

std::unique_ptr<Program> launch(const Command& command, const ProgramStart& start) {
  if (const std::string reason = why_unavailable(); !reason.empty()) throw RunAborted(reason);
  if (command.arguments.empty()) throw RunAborted("the runner has no command to start");
  allow_many_descriptors();
  return std::make_unique<TracedProgram>(command, start, command.limits);
}

std::string why_unavailable() {
  static const std::string reason = probe_kernel();
  return reason;
}

std::string why_cannot_run_as(const Account& user) {
  constexpr uint32_t kUnchanged = UINT32_MAX;  // for setresuid()
  if (user.uid == 0 || user.uid == kUnchanged || user.gid == kUnchanged) {
    return "it is not an unprivileged user";
  }
  if (getuid() != 0 || geteuid() != 0) return "Ordain does not run as root";
  if (std::string reason = why_unavailable(); !reason.empty()) return reason;
  try {
    const UserScope as_user(user);
    return "";
  } catch (const RunAborted& error) {
    return error.what();
  }
}

void run_as(const std::optional<Account>& user, const std::function<void()>& action) {
  const UserScope as_user(user);
  action();
}

std::shared_ptr<void> remove_if_killed(const std::string& folder) {
  return std::make_shared<Janitor>(folder);
}

std::shared_ptr<const HiddenPaths> hide_paths(const std::vector<std::string>& hidden,
                                              const std::vector<std::string>& visible) {
  return std::make_shared<const HiddenPaths>(hidden, visible);
}

bool is_hidden(const Isolation& isolation, const std::string& absolute_path) {
  return isolation.hidden && isolation.hidden->hides_target(absolute_path);
}

bool traps_instructions() {
  static const bool supported = processor::has_optional_trap();
  return supported && std::getenv("ORDAIN_REAL_CPUID") == nullptr;
}

const std::set<std::string>& files_opened() { return opened_outside(); }

}  // namespace ordain::runner

#else

namespace ordain::runner {

std::unique_ptr<Program> launch(const Command&, const ProgramStart&) {
  throw RunAborted(why_unavailable());
}

std::string why_unavailable() {
  return "programs can be tested only on Linux with an x86-64 or arm64 processor. Use a "
         "container or a virtual machine";
}

std::string why_cannot_run_as(const Account&) { return why_unavailable(); }

void run_as(const std::optional<Account>&, const std::function<void()>&) {
  throw RunAborted(why_unavailable());
}

std::shared_ptr<void> remove_if_killed(const std::string&) { return nullptr; }

std::shared_ptr<const HiddenPaths> hide_paths(const std::vector<std::string>&,
                                              const std::vector<std::string>&) {
  throw RunAborted(why_unavailable());
}

bool is_hidden(const Isolation&, const std::string&) { return false; }

bool traps_instructions() { return false; }

const std::set<std::string>& files_opened() {
  static const std::set<std::string> none;
  return none;
}

}  // namespace ordain::runner

#endif

std::string ordain::runner::signal_name(int signal) {
  static constexpr const char* kNames[] = {
      "HUP",  "INT",  "QUIT", "ILL",    "TRAP",   "ABRT",  "BUS",  "FPE",  "KILL", "USR1", "SEGV",
      "USR2", "PIPE", "ALRM", "TERM",   "STKFLT", "CHLD",  "CONT", "STOP", "TSTP", "TTIN", "TTOU",
      "URG",  "XCPU", "XFSZ", "VTALRM", "PROF",   "WINCH", "IO",   "PWR",  "SYS"};
  if (signal < 1 || signal > std::ssize(kNames)) return "signal " + std::to_string(signal);
  return std::string("SIG") + kNames[signal - 1];
}
