// --bin, --driver, --cluster and a lone command, which name the programs that Ordain runs. No
// scenario does.
#pragma once

#include <CLI/CLI.hpp>
#include <optional>
#include <string>
#include <vector>

#include "sim/scenario/scenario.h"
#include "tools/files/saved_program.h"
#include "tools/programs/prepared_cluster.h"

namespace ordain::cli {

inline constexpr const char* kHowToNameTestedProgram =
    "name a Maelstrom node with --bin FILE, real servers with --cluster FILE, or a test command "
    "after --";

struct ProgramOptions {
  std::string bin;
  std::vector<std::string> arguments;
  std::vector<std::string> environment;
  std::string cluster;
  std::vector<std::string> variables;
  std::string driver{};

  // Without --bin, the arguments are a lone command.
  bool names_command() const { return bin.empty() && !arguments.empty(); }
  bool names_programs() const { return !bin.empty() || !cluster.empty() || names_command(); }
};

void add_bin_options(CLI::App& verb, ProgramOptions& options);      // --bin, --arg and --env
void add_cluster_options(CLI::App& verb, ProgramOptions& options);  // --cluster and --var
void add_program_options(CLI::App& verb, ProgramOptions& options);  // both, and --driver
// Makes --bin and --cluster an error that gives the reason.
void refuse_program_option(CLI::App& verb, const std::string& reason);

// Rewrites the program's arguments as values of --arg. They are the words after "--", and the words
// that are neither options nor the subcommand's own files. Without --bin, only the words after "--"
// count, and only if the subcommand has all its files.
std::vector<std::string> with_program_arguments(const CLI::App& app,
                                                const std::vector<std::string>& words);

// Binds what the options name, if anything, to its protocol. Without a cluster file, loading a
// cluster's scenario fails, because the file names its nodes. The `saved` runs may select an
// earlier build, with a warning. Throws InputError.
std::optional<programs::ClusterDefaults> bind_programs(const ProgramOptions& options,
                                                       Registry& registry,
                                                       const SavedRuns& saved = {});

// While it exists, bound_registry() runs the program of these options and the printed commands name
// it. Loading a scenario then fails if it needs a program and there is none, or the reverse.
class BoundProgram {
 public:
  explicit BoundProgram(const ProgramOptions& options,
                        const SavedRuns& saved = {});  // throws InputError
  explicit BoundProgram(const char* refusal);          // for a subcommand that never runs one
  ~BoundProgram();
  BoundProgram(const BoundProgram&) = delete;
  BoundProgram& operator=(const BoundProgram&) = delete;

  const std::optional<programs::ClusterDefaults>& cluster() const { return cluster_; }
  // A Procfile may name it too.
  bool is_lone_command() const { return cluster_ && cluster_->is_lone_command(); }

 private:
  Registry registry_;
  std::optional<programs::ClusterDefaults> cluster_;
};

// Returns the registry of the BoundProgram, or the built-in one if there is none.
const Registry& bound_registry();
// Takes a command that began with command_of(), and moves the words of a lone command behind a
// final "--". Nothing can be appended to the result.
std::string with_command_last(std::string command);
// Returns whether that registry runs an earlier build than the one that was just made.
bool runs_earlier_build();

}  // namespace ordain::cli
