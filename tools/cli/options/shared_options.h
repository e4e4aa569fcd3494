// Options that have the same name, help and meaning in several subcommands.
#pragma once

#include <CLI/CLI.hpp>
#include <string>
#include <vector>

#include "sim/scenario/request/request.h"
#include "tools/cli/options/command.h"
#include "tools/files/warnings.h"

namespace ordain::cli {

// An option that sets one key of the scenario.
struct KeyOption {
  const char* option;
  const char* pointer;
  const char* value;
  const char* about;

  TreeSetting setting(const std::string& text) const;
};

inline constexpr KeyOption kKeyOptions[] = {
    {"--nodes", "/nodes", "N", "the number of servers"},
    {"--loss", "/network/loss", "RATIO", "the share of messages that are lost, such as 10%"},
    {"--delay", "/network/delay", "TIME", "the delay of each message, such as 20ms or 10ms..50ms"},
    {"--duration", "/duration", "TIME", "the virtual time before the liveness check, such as 30s"}};

// Adds --set, the options of single keys, and --mutant.
void add_setting_options(CLI::App& verb, ScenarioRequest& request);

// Leaves `jobs` at 0 unless the user gives a number.
void add_jobs_option(CLI::App& verb, unsigned& jobs);
// Returns that number, or else the usable cores. `run_memory_mb` is a job's limit; 0: the default.
unsigned jobs_or_default(unsigned jobs, uint64_t run_memory_mb = 0);
void add_why_option(CLI::App& verb, bool& why);

// --runs, --seeds and --time, which choose a series of runs with --seed.
struct SeriesOptions {
  uint64_t runs = 0;
  std::optional<api::Seeds> seeds;
  std::optional<Duration> time;

  // Rewrites --seeds, if it is given, as --seed and --runs. Throws InputError.
  void apply_seed_range(GivenSeed& seed);
};

CLI::Option* add_runs_option(CLI::App& verb, SeriesOptions& series);
// --seeds excludes the subcommand's --seed and --runs.
void add_seeds_and_time_options(CLI::App& verb, SeriesOptions& series);

// For a pass with --mutant: the scenario's mutants were not detected. The default `remedy` is to
// fuzz.
Warnings undetected_mutant_warnings(const Registry& registry, const Scenario& passed,
                                    const ScenarioRequest& request, const std::string& remedy = "");

}  // namespace ordain::cli
