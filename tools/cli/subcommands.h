// The parser, with the simulator's subcommands and what the whole program adds to them.
#pragma once

#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "tools/cli/job.h"
#include "tools/cli/program.h"
#include "tools/cli/whole/debug_node.h"
#include "tools/cli/whole/live_replay.h"
#include "tools/files/saved_program.h"
#include "tools/programs/prepared_cluster.h"

namespace ordain::cli {

class Parser;

// The functions for programs, labs and sockets that the simulator's subcommands call. They are
// pointers, so that the simulator links without them.
struct WholeProgram {
  using Words = std::vector<std::string>;

  void (*add_test)(Parser& parser);
  void (*add_labs_and_sockets)(Parser& parser);
  Protocol (*bind_program)(const std::string& path, const Words& arguments,
                           const Words& environment, const SavedProgram& saved);
  Protocol (*bind_driver)(const Protocol& program, const std::string& path);
  programs::BoundCluster (*bind_cluster)(const std::string& path, const Words& variables,
                                         const SavedProgram& saved, const Warn& warn);
  programs::BoundCluster (*bind_command)(const Words& words, const Words& environment,
                                         const SavedProgram& saved, const Warn& warn);
  void (*validate_lab)(const std::string& path, const Warn& warn);
  void (*validate_cluster)(const std::string& path, const Words& variables, const Warn& warn);
  decltype(&cli::replay_live) replay_live;
  decltype(&cli::debug_node) debug_node;
  decltype(&programs::with_stack) with_stack;
  decltype(&programs::keep_evidence) keep_evidence;
};

inline constexpr const char* kHowToGetWholeProgram =
    "run `./dev build ordain`, or build with -DORDAIN_WHOLE=ON";

// `whole` is null in the simulator.
void link_whole_program(const WholeProgram* whole);
// Throws InputError in the simulator.
const WholeProgram& whole_program();

class Parser {
 public:
  // The texts are for --help and --version.
  explicit Parser(const std::string& footer = "", const std::string& version = "");
  Parser(const Parser&) = delete;
  Parser& operator=(const Parser&) = delete;

  // Adds a subcommand. Returns it, and the command for its options to fill.
  template <class OwnJob>
  std::pair<CLI::App&, typename OwnJob::Options&> add(const char* name, const char* about) {
    const auto command = std::make_shared<typename OwnJob::Options>();
    subcommands_[name] = {command.get(), [command](Printer& printer) {
                            return std::make_unique<OwnJob>(*command, printer);
                          }};
    return {*app.add_subcommand(name, about), *command};
  }

  // Does what a shell would, before the parse: it finds a program's arguments and the shipped
  // files. `words` follow the program's name.
  CommandLine expand(std::vector<std::string> words) const;
  // Does no input or output, and may be called once. Throws CLI::ParseError and InputError.
  const Command& parse(const CommandLine& line);
  // Loads the parsed command.
  std::unique_ptr<Job> load(Printer& printer) const;

  CLI::App app{"Deterministic simulation testing for distributed systems", "ordain"};

 private:
  struct Subcommand {
    Command* command;
    std::function<std::unique_ptr<Job>(Printer&)> load;  // owns the command
  };
  const Subcommand& chosen() const {
    return subcommands_.at(app.get_subcommands().front()->get_name());
  }

  std::map<std::string, Subcommand> subcommands_;
};

// Returns null if there is none.
const CLI::App* subcommand_named(const CLI::App& app, const std::string& name);
// Returns those that people use, and not only shells and packagers.
std::vector<const CLI::App*> listed_subcommands(const CLI::App& app);

// Each is in the file verb_NAME.cc.
void add_run_verb(Parser& parser);
void add_replay_verb(Parser& parser);
void add_explore_verb(Parser& parser);
void add_fuzz_verb(Parser& parser);
void add_merge_verb(Parser& parser);
void add_shrink_verb(Parser& parser);
void add_list_verb(Parser& parser);
void add_validate_verb(Parser& parser);
void add_check_verb(Parser& parser);
void add_new_verb(Parser& parser);
void add_complete_verb(Parser& parser);
void add_manual_verb(Parser& parser);

// Implements ordain::program(), which tools/cli/simulator and tools/cli/whole each define.
int run_program(int argc, char** argv, Registration more, std::string_view built_from,
                const WholeProgram* whole);

}  // namespace ordain::cli
