// One run of `ordain test`, with the figures and files that Maelstrom's users expect of it.
#pragma once

#include <ordain/fuzz.h>
#include <ordain/run.h>

#include <string>
#include <vector>

#include "protocols/maelstrom/statistics.h"
#include "sim/base/json_writer.h"
#include "tools/programs/debuggers.h"
#include "tools/programs/evidence.h"
#include "tools/programs/results_folder.h"

namespace ordain::programs {

struct TestRun {
  api::RunOutcome run;
  bool verified = false;
  maelstrom::Statistics statistics{};
  uint64_t client_messages = 0;  // sent by or to a client
  uint64_t server_messages = 0;  // all others, including those of services
  // The distinct remarks that Ordain has added to the nodes' logs, such as refused system calls.
  std::vector<std::string> remarks{};
  Evidence evidence{};
  std::vector<NodeStack> stacks{};  // the run's own, and those of add_campaign_stacks()

  // Returns the number with two decimals; "0.00" if there was no operation.
  std::string per_operation(uint64_t messages) const;
  void write_statistics(JsonWriter& out) const;  // as one object
};

// Runs the scenario's seed, and passes the result to `on_result` before any slow work. Writes
// scenario.json, history.edn, node-logs/, the diagrams and the plots. Throws as
// api::run() does; after an interrupt, the folder has the logs and the history so far.
TestRun run_test(const Registry& registry, const Scenario& scenario, api::RunOptions options,
                 ResultsFolder& results,
                 const std::function<void(const api::RunOutcome&)>& on_result);

// Adds the stacks of a few more crashes and undecided runs, by running their first seeds again.
void add_campaign_stacks(const Registry& registry, const api::FuzzOutcome& campaign, TestRun& test);

// Compares a cold start of each program with a copy, and records the result. Throws Interrupted.
void verify_test(const Registry& registry, const Scenario& scenario, TestRun& test);

// Returns the run's violation as a campaign's, for save_failures(). Requires that it has one.
CampaignOutcome as_campaign(const api::RunOutcome& run);

// Compares a cold start with a copy in each run of a campaign, and records the results in it.
void verify_all_runs(const Registry& registry, api::FuzzOutcome& outcome,
                     const api::Control& control);

// Returns the scenario's text, with its seed.
std::string text_with_seed(const Scenario& scenario);

}  // namespace ordain::programs
