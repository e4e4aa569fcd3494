// Runs an unmodified Linux program as an ordain::Program. README.md describes the design.
//
// A Program belongs to the thread that launched or copied it, which is ptrace's rule. Another
// thread, or a forked process, may only destroy it; copy() returns null there.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "sim/core/program.h"
#include "tools/programs/runner/files/mounts.h"

namespace ordain::runner {

struct Account {
  uint32_t uid = 0, gid = 0;
};

class HiddenPaths;

struct Isolation {
  std::optional<Account> user{};                // requires that why_cannot_run_as() is empty
  std::shared_ptr<const HiddenPaths> hidden{};  // may be null
};

// See sim/core/guest.h.
struct GuestCommand {
  std::string name;
  std::vector<std::string> arguments, environment;  // as in Command
};

struct Command {
  std::vector<std::string> arguments;    // [0] is an absolute path
  std::vector<std::string> environment;  // "NAME=VALUE"; adds to and overrides a fixed one
  std::string scratch;                   // an existing folder, below which node folders are made
  Isolation isolation{};                 // its user must be able to write to `scratch`
  std::string configuration{};           // further text that names paths in /tmp; see host_tmp.h
  std::string user_name{};               // the simulated user as which it starts; empty: root
  Mounts mounts{};
  ProgramLimits limits{};
  std::string limits_place{};  // for advice: 'the role "db"'; empty: the scenario sets them
  std::vector<GuestCommand> guests{};
  bool is_lone_command = false;   // it sees several processors, and is charged for busy time
  std::string directory = kHome;  // in which it starts; canonical, and as it sees it
};

// The program starts with the first step. Throws RunAborted if the runner fails.
std::unique_ptr<Program> launch(const Command& command, const ProgramStart& start);

// Returns "" if the runner works here, and otherwise why not and what to change.
std::string why_unavailable();

// Returns "" if programs can run as this user, and otherwise why not.
std::string why_cannot_run_as(const Account& user);

// Calls `action` with the user's permissions, or with Ordain's if there is no user.
void run_as(const std::optional<Account>& user, const std::function<void()>& action);

// Has the folder removed when the result is destroyed, or when this process is killed.
std::shared_ptr<void> remove_if_killed(const std::string& folder);

// hidden_paths.h has the rules. Lists the hidden folders recursively.
std::shared_ptr<const HiddenPaths> hide_paths(const std::vector<std::string>& hidden,
                                              const std::vector<std::string>& visible);
bool is_hidden(const Isolation& isolation, const std::string& absolute_path);

std::string signal_name(int signal);  // by Linux's numbers: "SIGTERM", or "signal 40"

// Returns false if CPUID or arm64's counter cannot be trapped, or if ORDAIN_REAL_CPUID is set.
bool traps_instructions();

// Returns the absolute paths of the regular files outside node folders that this process's programs
// have opened or executed. Requires that no other thread is running a program.
const std::set<std::string>& files_opened();

}  // namespace ordain::runner
