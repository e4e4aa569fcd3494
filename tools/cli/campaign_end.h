// What campaigns end with, whether one machine ran them or many: failures saved and shrunk, a
// report, a file for CI, an exit status.
#pragma once

#include <CLI/CLI.hpp>
#include <optional>
#include <string>

#include "tools/api/save_failures.h"
#include "tools/cli/fuzz_report.h"
#include "tools/cli/options.h"
#include "tools/files/output_file.h"

namespace ordain::cli {

struct EndOptions {
  bool no_shrink = false;
  std::optional<std::string> shrink_time;
  std::string junit;
  api::ReproOptions repros;
  OutputOptions output;
  bool tests_programs = false;
  std::string page{};  // the HTML report
  bool has_random_seed = false;
};

// There is no time limit by default. Throws InputError.
Duration shrink_time_of(const EndOptions& options);

void add_end_options(CLI::App& verb, EndOptions& options);

// Made before the first run: what cannot be written is told then. Throws InputError.
class CampaignEnd {
 public:
  CampaignEnd(EndOptions& options, const WorkerLimits& workers);

  // Returns the exit status.
  int tell(const std::vector<CampaignScenario>& scenarios, const CampaignOptions& campaign,
           CampaignOutcome& outcome);
  // The same for a campaign whose failures are saved already.
  int tell(const api::FuzzOutcome& outcome);

 private:
  const EndOptions& options_;
  std::optional<api::ReproFolder> folder_;
  std::optional<OutputFile> junit_, page_;
};

}  // namespace ordain::cli
