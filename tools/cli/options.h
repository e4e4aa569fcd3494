// Options that several verbs share, each read in one way.
#pragma once

#include <CLI/CLI.hpp>
#include <cstdio>
#include <string>
#include <vector>

#include "sim/scenario/request/request.h"
#include "tools/cli/terminal.h"
#include "tools/files/typed_command.h"

namespace ordain::cli {

// --format, --quiet, --color: where text goes and how it looks.
struct OutputOptions {
  std::string format = "text";
  std::string colour = "auto";
  bool quiet = false;

  bool json() const { return format == "json"; }
  std::FILE* people() const { return json() ? stderr : stdout; }
  Palette palette() const;
};

void add_output_options(CLI::App& verb, OutputOptions& options);

// A scenario file with the requested changes and the files of --input.
struct ScenarioOptions {
  std::string path;
  ScenarioRequest request;
  std::vector<std::string> inputs;

  // `seed` is the value of --seed, which may be the token of an earlier release.
  Scenario load(const std::string& seed = "") const;
  // As a shell reads them back: the last two, and the last alone.
  std::string words() const;
  std::string input_words() const;
  // Returns options that load the same again: these, or a copy of what came from a pipe.
  ScenarioOptions repeatable(const Scenario& loaded) const;
  // Returns a command that can be pasted: "ordain VERB FILE[ more] --set ... --input ...".
  std::string command(const std::string& verb, const Scenario& loaded,
                      const std::string& more = "") const;
};

void add_input_option(CLI::App& verb, std::vector<std::string>& inputs);
void add_scenario_options(CLI::App& verb, ScenarioOptions& options, const std::string& what,
                          const std::string& about);

// --seed; `otherwise` says which seed it is without one.
CLI::Option* add_seed_option(CLI::App& verb, std::string& seed, const std::string& otherwise);

// --seed: decimal or 0x; throws InputError.
uint64_t parse_seed(const std::string& text);

// "90s" or "10m"; throws InputError that names the option.
Duration read_duration(const std::string& option, const std::string& text);

}  // namespace ordain::cli
