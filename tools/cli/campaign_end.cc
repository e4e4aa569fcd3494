#include "tools/cli/campaign_end.h"

#include <filesystem>

#include "sim/base/error.h"
#include "sim/base/text.h"
#include "sim/explore/campaign/junit.h"
#include "sim/explore/campaign/lost_run.h"
#include "tools/cli/fuzz_report.h"
#include "tools/cli/options/program_options.h"
#include "tools/cli/reports/failure_report.h"
#include "tools/cli/reports/result_line.h"
#include "tools/cli/subcommands.h"
#include "tools/process/interrupt.h"
#include "tools/report/pages/failure_page.h"
#include "tools/report/pages/index_page.h"

namespace ordain::cli {
namespace {

// What could not be written is told at the end, and is no success.
int campaign_status(const FuzzReport& report) {
  std::string trouble = report.outcome.trouble;
  for (const SavedFailure& saved : report.failures) {
    if (saved.repro.empty() && !is_unfinished(saved.failure.first)) trouble = saved.trouble;
  }
  const int status = static_cast<int>(report.conclusion.status());
  if (trouble.empty()) return status;
  write_lines(stderr, "error", trouble);
  return status == 0 ? 2 : status;
}

}  // namespace

Duration shrink_time_of(const EndOptions& options) {
  return options.shrink_time ? read_duration("--shrink-time", *options.shrink_time)
                             : kNoShrinkTimeLimit;
}

void add_end_options(CLI::App& verb, EndOptions& options) {
  verb.add_option("--out", options.repros.folder, "save repros here; default: ordain-failures")
      ->option_text("FOLDER");
  verb.add_flag("--no-shrink", options.no_shrink, "save failures without shrinking them");
  verb.add_option("--shrink-time", options.shrink_time, "time limit for shrinking each failure")
      ->option_text("TIME");
  verb.add_option(
          "--shrink-replays", options.repros.shrink_replays,
          "the same limit in replays; default: a budget of events, the same on every machine")
      ->each([&options](const std::string&) { options.repros.exact_replays = true; })
      ->check(CLI::Range(uint64_t{1}, uint64_t{1'000'000'000}))
      ->option_text("N");
  verb.add_option("--junit", options.junit, "write JUnit XML")->option_text("FILE");
  add_output_options(verb, options.output);
}

CampaignEnd::CampaignEnd(EndOptions& options, const WorkerLimits& workers) : options_(options) {
  options.repros.workers = workers;
  options.repros.shrink = !options.no_shrink;
  options.repros.shrink_time = shrink_time_of(options);
  options.repros.on_final = [of_programs = options.tests_programs](SavedFailure& saved) {
    // An undecided run of programs may take minutes to reach its limit again.
    if (of_programs && (!saved.failure.is_undecided() || saved.shrunk)) {
      whole_program().keep_evidence(bound_registry(), saved, {{interrupted}, true});
    } else {
      report::save_failure_page(bound_registry(), saved, {interrupted});
    }
  };
  folder_.emplace(options.repros.folder);  // first, since the JUnit file may be in it
  if (!options.junit.empty()) junit_.emplace("--junit", options.junit);
  if (!options.page.empty()) page_.emplace("--report", options.page);
}

int CampaignEnd::tell(const std::vector<CampaignScenario>& scenarios,
                      const CampaignOptions& campaign, CampaignOutcome& outcome) {
  std::vector<SavedFailure> failures =
      api::save_failures(scenarios, bound_registry(), outcome, options_.repros, {interrupted});
  outcome.interrupted |= interrupted();
  return tell({conclude(outcome).status(), scenarios, campaign, outcome, std::move(failures)});
}

int CampaignEnd::tell(const api::FuzzOutcome& outcome) {
  FuzzReport report{outcome.scenarios, outcome.campaign, outcome.failures, outcome.options};
  report.has_random_seed = options_.has_random_seed;
  const OutputOptions& output = options_.output;
  const std::string text = output.json()  ? fuzz_json(report)
                           : output.quiet ? fuzz_quiet_text(report, output.palette())
                                          : fuzz_text(report, output.palette());
  write_to(stdout, text);
  const std::string index = ordain::report::save_index_of_repros(outcome, options_.repros.folder);
  const std::vector<const SavedFailure*> failures = primary_failures(report);
  if (!index.empty() && failures.size() > 1 && !output.json() && !output.quiet) {
    write_to(stdout, labelled_command(output.palette(), "index", index));
  }
  for (const Problem& warning : outcome.warnings) write_lines(stderr, "warning", warning.text());
  if (junit_) {
    junit_->write(junit_xml(outcome.scenarios, outcome.campaign, bound_registry()));
    junit_->close();
  }
  const SavedFailure* only = failures.size() == 1 ? failures.front() : nullptr;
  if (page_ && only != nullptr && !only->steps.empty() && !only->failure.expected &&
      !interrupted()) {
    write_failure_page(*page_, api::load(bound_registry(), only->repro), only->steps,
                       only->failure.again);
  } else if (page_) {
    const std::string folder = std::filesystem::absolute(options_.page).parent_path();
    page_->write(ordain::report::index_page(outcome, folder));
    page_->close();
  }
  return campaign_status(report);
}

}  // namespace ordain::cli
