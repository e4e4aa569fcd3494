// Options that have the same name, help and meaning in several subcommands.
#pragma once

#include <CLI/CLI.hpp>
#include <string>
#include <vector>

#include "sim/scenario/request/request.h"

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
inline constexpr std::string_view kRandomSeed = "random";  // as a value of --seed
// Returns a new seed of at most 12 digits, so that seed tokens stay short.
uint64_t random_seed();
// Adds --seeds, which excludes the subcommand's --seed and --runs, and --time.
void add_seeds_and_time_options(CLI::App& verb, std::string& seeds, std::string& time);
// Rewrites a value of --seeds, if there is one, as those of --seed and --runs. Throws InputError.
void apply_seed_range(const std::string& seeds, std::string& seed, uint64_t& runs);

// After a pass with --mutant, warns that the scenario's mutants were not detected. The default
// `remedy` is to fuzz.
void warn_of_undetected_mutants(const Scenario& passed, const ScenarioRequest& request,
                                const std::string& remedy = "");

}  // namespace ordain::cli
