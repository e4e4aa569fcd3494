// The simulator's subcommands, and what the whole program adds to them.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "tools/cli/program.h"
#include "tools/cli/verb_run.h"
#include "tools/cli/whole/debug_node.h"
#include "tools/cli/whole/live_replay.h"
#include "tools/files/saved_program.h"
#include "tools/programs/prepared_cluster.h"

namespace ordain::cli {

// The functions for programs, labs and sockets that the simulator's subcommands call. They are
// pointers, so that the simulator links without them.
struct WholeProgram {
  using Words = std::vector<std::string>;

  void (*add_test)(CLI::App& app, int& status);
  void (*add_labs_and_sockets)(CLI::App& app, int& status);
  Protocol (*bind_program)(const std::string& path, const Words& arguments,
                           const Words& environment);
  Protocol (*bind_driver)(const Protocol& program, const std::string& path);
  programs::BoundCluster (*bind_cluster)(const std::string& path, const Words& variables,
                                         const SavedProgram& saved);
  programs::BoundCluster (*bind_command)(const Words& words, const Words& environment,
                                         const SavedProgram& saved);
  void (*validate_lab)(const std::string& path);
  void (*validate_cluster)(const std::string& path, const Words& variables);
  decltype(&cli::replay_live) replay_live;
  decltype(&cli::debug_node) debug_node;
  decltype(&cli::stack_lines) stack_lines;
  decltype(&cli::write_stacks) write_stacks;
  decltype(&programs::with_stack) with_stack;
  decltype(&programs::keep_evidence) keep_evidence;
};

inline constexpr const char* kHowToGetWholeProgram =
    "run `./dev build ordain`, or build with -DORDAIN_WHOLE=ON";

// Returns the functions that add_subcommands() was given. Throws InputError in the simulator.
const WholeProgram& whole_program();

// Adds each subcommand. The one that runs sets `status`. `whole` is null in the simulator.
void add_subcommands(CLI::App& app, int& status, const WholeProgram* whole);
// Adds the same subcommands to another parser, which runs none of them. It calls `parsed` instead,
// and then throws CLI::Success.
void add_inert_subcommands(CLI::App& app, int& status, const std::function<void()>& parsed);

// Implements ordain::program(), which tools/cli/simulator and tools/cli/whole each define.
int run_program(int argc, char** argv, Registration more, std::string_view built_from,
                const WholeProgram* whole);

}  // namespace ordain::cli
