#include "tools/cli/campaign_end.h"

#include <algorithm>
#include <filesystem>

#include "sim/base/error.h"
#include "sim/base/text.h"
#include "sim/explore/campaign/lost_run.h"
#include "tools/cli/fuzz_report.h"
#include "tools/cli/reports/failure_report.h"
#include "tools/cli/subcommands.h"
#include "tools/process/interrupt.h"
#include "tools/report/pages/failure_page.h"
#include "tools/report/pages/index_page.h"

namespace ordain::cli {

void CampaignCommand::settle_repros() {
  repros.shrink = !no_shrink;
  repros.shrink_time = shrink_time.value_or(kNoShrinkTimeLimit);
}

void add_end_options(CLI::App& verb, CampaignCommand& options) {
  verb.add_option("--out", options.repros.folder, "save repros here; default: ordain-failures")
      ->option_text("FOLDER");
  verb.add_flag("--no-shrink", options.no_shrink, "save failures without shrinking them");
  add_time(verb, "--shrink-time", options.shrink_time, "time limit for shrinking each failure");
  verb.add_option(
          "--shrink-replays", options.repros.shrink_replays,
          "the same limit in replays; default: a budget of events, the same on every machine")
      ->check(CLI::Range(uint64_t{1}, uint64_t{1'000'000'000}))
      ->option_text("N");
  verb.add_option("--junit", options.junit, "write JUnit XML")->option_text("FILE");
  add_output_options(verb, options.output);
}

CampaignEnd::CampaignEnd(const Job& job, CampaignCommand& command) : job_(job), command_(command) {
  command.settle_repros();
  command.repros.on_final = [&job](SavedFailure& saved) {
    // An undecided run of programs may take minutes to reach its limit again.
    if (job.program.names_programs() && (!saved.failure.is_undecided() || saved.shrunk)) {
      whole_program().keep_evidence(job.registry, saved, {{interrupted, {}, job.warn}, true});
    } else {
      report::save_failure_page(job.registry, saved, {interrupted, {}, job.warn});
    }
  };
  folder_.emplace(command.repros.folder);  // first, since the JUnit file may be in it
  junit_.emplace("", command.junit);
  if (!command.page.empty()) page_.emplace("--report", command.page);
}

Blocks index_row(const api::FuzzOutcome& outcome, const std::string& folder, const Warn& warn) {
  const auto pages = std::ranges::count_if(outcome.failures, [&](const SavedFailure& saved) {
    return !saved.repro.empty() &&
           primary_failure(outcome.campaign.scenarios[saved.scenario], saved.failure) == nullptr;
  });
  const std::string path = std::filesystem::path(folder) / "index.html";
  const bool is_own = pages > 0 && report::may_save_result_page(path, warn);
  return command_row("index", pages > 1 && is_own ? path : "").only_in(Medium::terminal);
}

Blocks CampaignEnd::resume_row(const api::FuzzOutcome& outcome) const {
  if (!outcome.campaign.interrupted || !command_.is_resumable) return {};
  return row("hint", outcome.options.resume.empty()
                         ? "A campaign that you start with --resume FILE can be continued later."
                         : "Run the same command again to continue from " + outcome.options.resume);
}

Report CampaignEnd::report_on(const api::FuzzOutcome& outcome) {
  const Registry& registry = job_.registry;

  FuzzReport shown{registry, outcome.scenarios, outcome.campaign, outcome.failures,
                   outcome.options};
  shown.command = &command_;
  shown.runs_earlier_build = job_.runs_earlier_build();

  const std::vector<const SavedFailure*> failures = primary_failures(shown);
  Document document = fuzz_document(shown);
  document.blocks += (index_row(outcome, command_.repros.folder, job_.warn) + resume_row(outcome))
                         .only_in(Medium::terminal);
  Report out = job_.report(document, [&](JsonWriter& json) { write_members(json, shown); });
  for (const Problem& warning : outcome.warnings) out.add({{warning.text()}});

  junit_->add_junit(out, "ordain fuzz",
                    [&] { return campaign_suites(registry, outcome.scenarios, outcome.campaign); });
  std::optional<SavedFailure> only;  // its own page says more than an index of one
  if (failures.size() == 1 && !failures[0]->steps.empty() && !failures[0]->failure.expected &&
      !interrupted())
    only = *failures[0];
  out.saves.emplace_back([this, &registry, outcome, only](const Document& whole) {
    report::save_index_of_repros(whole, registry, outcome, command_.repros.folder, job_.warn);
    if (!page_) return;
    if (only) {
      return write_failure_page(whole, registry, *page_, api::load(registry, only->repro),
                                only->steps, only->failure.again);
    }
    const std::string folder = std::filesystem::absolute(command_.page).parent_path();
    save_text(*page_, report::index_page(whole, registry, outcome, folder));
  });

  // What could not be written is told at the end, and is no success.
  std::string trouble = outcome.campaign.trouble;
  for (const SavedFailure& saved : outcome.failures) {
    if (saved.repro.empty() && !is_unfinished(saved.failure.first)) trouble = saved.trouble;
  }
  if (trouble.empty()) return out;
  out.add_error(trouble);
  if (out.status == 0) out.status = 2;
  return out;
}

}  // namespace ordain::cli
