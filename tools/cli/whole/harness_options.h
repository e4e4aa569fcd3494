// The options of `ordain test`: Maelstrom's, Jepsen's and Ordain's own.
#pragma once

#include <CLI/CLI.hpp>
#include <string>
#include <vector>

#include "tools/cli/campaign_end.h"
#include "tools/cli/options/program_options.h"
#include "tools/cli/run_outputs.h"
#include "tools/programs/harness_flags.h"

namespace ordain::cli {

// The heading, in --help, of the options that describe the scenario.
inline constexpr const char* kTestFlagsGroup = "Workload and faults";

struct TestOptions {
  programs::TestFlags flags;
  ProgramOptions program;
  std::vector<std::string> settings;
  std::string seed;
  uint64_t runs = 0;
  uint64_t test_count = 1;
  unsigned jobs = 0;
  bool until_failure = false;
  bool verify = false;
  bool why = false;
  bool log_stderr = false;
  bool log_net_send = false;
  bool log_net_recv = false;
  std::string store;
  bool no_store = false;
  std::string saved_scenario;
  RunOutputOptions files;
  EndOptions end;
  uint64_t run_memory_mb = WorkerLimits{}.memory >> 20;
  std::string seeds{};
  std::string time{};
  std::string run_time{};

  // If not, there is one run, which is reported as by `run`.
  bool is_campaign() const { return runs > 0 || !time.empty(); }
};

void add_test_options(CLI::App& verb, TestOptions& options);

// Requires --bin, --cluster or a command. Without --bin, it refuses the flags of Maelstrom's
// workloads, and empties those that were not given. Throws InputError.
void settle_test_flags(const CLI::App& verb, TestOptions& options);

// Warns of each option that was given and has no meaning in a simulation.
void warn_of_ignored_options(const CLI::App& verb);

}  // namespace ordain::cli
