// Starts the user's program under the runner, for the nodes of any number of runs.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "sim/core/program.h"
#include "tools/process/file_hash.h"
#include "tools/programs/runner/runner.h"

namespace ordain::programs {

using runner::Account;            // {uid, gid}
using runner::why_cannot_run_as;  // returns "" if ProgramCommand::user may be this account

// A scenario never supplies this.
struct ProgramCommand {
  std::string bin;  // a path, or a name to look up in the working directory and then in PATH
  std::vector<std::string> arguments{};
  std::vector<std::string> environment{};  // "NAME=VALUE"
  // The program runs as this user, without further groups or capabilities. Ordain must be root.
  std::optional<Account> user{};
  // Files and folders that look absent under any name. They need not exist yet. A hostile program
  // can get around this, so secrets should also be unreadable for `user`.
  std::vector<std::string> hidden_paths{};
  // Exceptions inside hidden folders. The innermost listed path decides; a path in both is visible.
  std::vector<std::string> visible_paths{};
  std::string configuration{};  // of a cluster's node; the paths in /tmp that it names are visible
  std::string user_name{};      // of a cluster's node; see runner::Command
  runner::Mounts mounts{};      // of a cluster's node
  ProgramLimits limits{};       // of a cluster's node
  std::string limits_place{};   // see runner::Command
  std::vector<runner::GuestCommand> guests{};
  std::string directory = runner::kHome;  // of a cluster's node; see runner::Command
  bool is_lone_command = false;           // it gets several processors, and busy time passes
};

// Throws InputError if the program is hidden or cannot be executed by its user, or if the runner
// does not work here. The nodes' folders are in one temporary folder, which goes with the launcher
// and its last program.
std::shared_ptr<ProgramLauncher> make_launcher(const ProgramCommand& command);

// Like make_launcher(), with a command for each node and variant. Its `bin` is an absolute path,
// and the user and hidden paths are those of `confinement`. `hashes` are added to files_read().
using CommandOfNode = std::function<ProgramCommand(const ProgramStart& how)>;
std::shared_ptr<ProgramLauncher> make_cluster_launcher(
    CommandOfNode command_of_node, const std::map<std::string, std::string>& hashes,
    ProgramSelection selection, const ProgramCommand& confinement);

using ordain::hash_of_file;

}  // namespace ordain::programs
