// The options of `ordain test`: Maelstrom's, Jepsen's and Ordain's own.
#pragma once

#include <CLI/CLI.hpp>
#include <string>
#include <vector>

#include "tools/cli/campaign_end.h"
#include "tools/cli/options/program_options.h"
#include "tools/cli/options/shared_options.h"
#include "tools/cli/run_outputs.h"
#include "tools/programs/harness_flags.h"

namespace ordain::cli {

// The heading, in --help, of the options that describe the scenario.
inline constexpr const char* kTestFlagsGroup = "Workload and faults";

struct TestCommand : CampaignCommand {
  programs::TestFlags flags;
  std::vector<std::string> settings;
  SeriesOptions series;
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
  uint64_t run_memory_mb = WorkerLimits{}.memory >> 20;
  std::optional<Duration> run_time;
  std::vector<std::string> scenario_flags;  // the options of kTestFlagsGroup, as in --help

  // If not, the one run stays in this process, and the JSON object is that of `run`.
  bool is_campaign() const { return series.runs > 0 || series.time; }
  bool has_one_run() const { return !is_campaign() || series.runs == 1; }
};

// Requires --bin, --cluster or a command. Without --bin, it refuses the flags of Maelstrom's
// workloads, and empties those that were not given. Warns of Jepsen's options for real machines.
// Throws InputError.
void settle_test_flags(TestCommand& options, Printer& printer);

}  // namespace ordain::cli
