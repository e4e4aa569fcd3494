// --bin, --arg and --env: the only way to name a program that Ordain runs. No file does.
#pragma once

#include <CLI/CLI.hpp>
#include <string>
#include <vector>

#include "sim/scenario/scenario.h"

namespace ordain::cli {

struct ProgramOptions {
  std::string bin;
  std::vector<std::string> arguments;
  std::vector<std::string> environment;
};

void add_program_options(CLI::App& verb, ProgramOptions& options);
// Makes --bin an error that gives the reason.
void refuse_program_option(CLI::App& verb, const std::string& reason);

// Rewrites the program's arguments as values of --arg. They are the words after "--", and the words
// that are neither options nor the subcommand's own files.
std::vector<std::string> with_program_arguments(const CLI::App& app,
                                                const std::vector<std::string>& words);

// While it exists, bound_registry() runs the program of these options and the printed commands name
// it. Loading a scenario then fails if it needs a program and there is none, or the reverse.
class BoundProgram {
 public:
  explicit BoundProgram(const ProgramOptions& options);  // throws InputError
  explicit BoundProgram(const char* refusal);            // for a subcommand that never runs one
  ~BoundProgram();
  BoundProgram(const BoundProgram&) = delete;
  BoundProgram& operator=(const BoundProgram&) = delete;

 private:
  Registry registry_;
};

// Returns the registry of the BoundProgram, or the built-in one if there is none.
const Registry& bound_registry();

// Returns programs::bind_program, or null in a build without it. Defined in subcommands.cc.
using ProgramBinder = Protocol (*)(const std::string&, const std::vector<std::string>&,
                                   const std::vector<std::string>&);
ProgramBinder program_binder();

}  // namespace ordain::cli
