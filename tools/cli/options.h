// Options that several verbs share, each read in one way.
#pragma once

#include <ordain/run.h>

#include <CLI/CLI.hpp>
#include <cstdio>
#include <string>
#include <vector>

#include "sim/scenario/request/request.h"
#include "tools/cli/terminal.h"
#include "tools/files/command_line.h"
#include "tools/files/typed_command.h"

namespace ordain::cli {

// --format, --quiet, --color: where text goes and how it looks.
struct OutputOptions {
  std::string format = "text";
  std::string colour = "auto";
  bool quiet = false;

  bool json() const { return format == "json"; }
  bool is_full_text() const { return !quiet && !json(); }
  std::FILE* people() const { return json() ? stderr : stdout; }
  Palette palette() const;
};

void add_output_options(CLI::App& verb, OutputOptions& options);

// A scenario file with the requested changes and the files of --input.
struct ScenarioOptions {
  std::string path;
  ScenarioRequest request;
  std::vector<std::string> inputs;

  ArgumentList arguments() const;  // without the path
  // Returns options that load the same again: these, or a copy of what came from a pipe.
  ScenarioOptions repeatable(const Scenario& loaded) const;
};

void add_input_option(CLI::App& verb, std::vector<std::string>& inputs);
void add_scenario_options(CLI::App& verb, ScenarioOptions& options, const std::string& what,
                          const std::string& about);

struct Command;

// --seed; `otherwise` says which seed it is without one.
CLI::Option* add_seed_option(CLI::App& verb, Command& command, const std::string& otherwise);

// "A..B" in whole numbers, A not above B; throws InputError that names the option.
api::Seeds read_span(const std::string& option, const std::string& text);

// Splits at the commas outside JSON brackets and strings, and trims blanks.
std::vector<std::string> split_at_commas(const std::string& text);

// "90s" or "10m"; throws InputError that names the option.
Duration read_duration(const std::string& option, const std::string& text);

}  // namespace ordain::cli
