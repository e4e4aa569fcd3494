// The report of `ordain test` for a lone command, which has no servers, clients or workload.
#pragma once

#include <string>

#include "tools/cli/fuzz_report.h"
#include "tools/cli/whole/harness_options.h"
#include "tools/programs/harness_run.h"

namespace ordain::cli {

// Applies with_command_last() to the commands of the campaign's failures.
void put_commands_last(api::FuzzOutcome& outcome);

// Returns the line that announces a new kind of failure during a campaign, or "".
std::string found_command_failure(const api::SavedFailure& saved);

// Returns the result of a campaign, as the share of its runs that failed.
std::string share_of_failures(const FuzzReport& report);

class LoneCommandReport {
 public:
  // `results` is the results folder, or empty. The options must outlive the report.
  LoneCommandReport(const TestOptions& options, std::string results);

  // `again` is the `ordain test` that repeats the run.
  std::string of_run(const programs::TestRun& test, const std::string& again) const;
  // `seed_rows` are the rows_of_seed() for the run whose files are in the results folder.
  std::string of_campaign(const FuzzReport& report, const std::string& seed_rows) const;
  std::string rows_of_seed(const programs::TestRun& test, bool shows_refusals) const;

 private:
  std::string failure_text(const api::SavedFailure& saved, const std::string& again,
                           bool is_only_one) const;
  std::string with_settings(std::string flags) const;
  std::string test_command(const std::string& flags) const;
  std::string slowdown_rows(const std::map<std::string, uint64_t>& probes,
                            const std::string& flags) const;
  std::string log_row(const std::string& folder) const;

  const TestOptions& options_;
  Palette palette_;
  std::string results_;
};

// Returns whether the campaign has several runs, none of which has passed.
bool fails_always(const ScenarioOutcome& outcome);

}  // namespace ordain::cli
