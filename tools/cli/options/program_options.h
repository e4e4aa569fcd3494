// --bin, --driver, --cluster and a lone command, which name the programs that Ordain runs. No
// scenario does.
#pragma once

#include <CLI/CLI.hpp>
#include <optional>
#include <string>
#include <vector>

#include "sim/scenario/scenario.h"
#include "tools/files/saved_program.h"
#include "tools/files/warnings.h"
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
  std::vector<std::pair<std::string, std::string>> typed() const;  // each option with its value
};

void add_bin_options(CLI::App& verb, ProgramOptions& options);      // --bin, --arg and --env
void add_cluster_options(CLI::App& verb, ProgramOptions& options);  // --cluster and --var
void add_program_options(CLI::App& verb, ProgramOptions& options);  // both, and --driver

// Rewrites the program's arguments as values of --arg. They are the words after "--", and the words
// that are neither options nor the subcommand's own files. Without --bin, only the words after "--"
// count, and only if the subcommand has all its files.
std::vector<std::string> with_program_arguments(const CLI::App& verb,
                                                const std::vector<std::string>& words);

// Binds what the options name, if anything, to its protocol. Without a cluster file, loading a
// cluster's scenario fails, because the file names its nodes. The `saved` runs may select an
// earlier build, with a warning. Throws InputError.
std::optional<programs::ClusterDefaults> bind_programs(const ProgramOptions& options,
                                                       Registry& registry, const Warn& warn,
                                                       const SavedRuns& saved = {});

// Makes a scenario fail to load if it needs a program and the options name none, or the reverse.
void refuse_mismatches(const ProgramOptions& options, Registry& registry);
// Makes each scenario of the protocol fail to load, with this problem.
void make_unusable(Registry& registry, const Protocol& protocol, const Problem& problem);

}  // namespace ordain::cli
