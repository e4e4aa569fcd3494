// What campaigns end with, whether one machine ran them or many: failures saved and shrunk, a
// report, a file for CI, an exit status.
#pragma once

#include <CLI/CLI.hpp>
#include <optional>
#include <string>

#include "tools/api/save_failures.h"
#include "tools/cli/fuzz_report.h"
#include "tools/cli/job.h"
#include "tools/cli/reports/summary_files.h"
#include "tools/files/output_file.h"

namespace ordain::cli {

struct CampaignCommand : Command {
  api::ReproOptions repros;
  bool no_shrink = false;
  std::optional<Duration> shrink_time;  // there is no limit by default
  std::string junit;
  std::string page;           // the HTML report
  bool is_resumable = false;  // the subcommand has --resume

  // Completes `repros` from the other options.
  void settle_repros();
};

void add_end_options(CLI::App& verb, CampaignCommand& command);

// Names the index in the folder of the repros, if that will list several failures. The index is
// saved after the report, so this already warns if it cannot be.
Blocks index_row(const api::FuzzOutcome& outcome, const std::string& folder, const Warn& warn);

// Made before the first run: what cannot be written is told then. Throws InputError.
class CampaignEnd {
 public:
  CampaignEnd(const Job& job, CampaignCommand& command);

  // The outcome's failures are saved already.
  Report report_on(const api::FuzzOutcome& outcome);

 private:
  Blocks resume_row(const api::FuzzOutcome& outcome) const;

  const Job& job_;
  const CampaignCommand& command_;
  std::optional<api::ReproFolder> folder_;
  std::optional<SummaryFiles> junit_;
  std::optional<OutputFile> page_;
};

}  // namespace ordain::cli
