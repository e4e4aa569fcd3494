#include "tools/cli/run_several.h"

#include <algorithm>

#include "sim/base/interrupted.h"
#include "sim/base/text.h"
#include "sim/explore/campaign/worker_runs.h"
#include "sim/run/export/event_text.h"
#include "tools/cli/options/fault_options.h"
#include "tools/cli/options/program_options.h"
#include "tools/cli/options/shared_options.h"
#include "tools/cli/progress.h"
#include "tools/cli/reports/json_report.h"
#include "tools/cli/reports/result_line.h"
#include "tools/cli/reports/story_report.h"
#include "tools/cli/scenario_files.h"

namespace ordain::cli {
namespace {

struct ListedResult {
  const ListedScenario& listed;
  Conclusion conclusion;
  uint64_t runs = 0;
  std::map<std::string, uint64_t> probes;
  std::vector<Problem> warnings;

  std::string command(uint64_t seed) const {
    return listed.source.command("run", listed.scenario, " --seed " + std::to_string(seed));
  }
  // Returns the command that shows why the scenario has not passed.
  std::string reproduce() const {
    if (const VerdictReason* first = conclusion.first_of_a_run())
      return command(first->seed) + (first->rule == VerdictRule::determinism ? " --verify" : "");
    return command(listed.seeds.first) + (runs > 1 ? " --runs " + std::to_string(runs) : "");
  }
};

ListedResult run_listed(const ListedScenario& listed, const SeveralScenarios& several, bool quiet) {
  ProgressDisplay display(quiet);
  if (!several.has_many_seeds) {
    api::RunOptions options;
    options.keep_history = false;
    options.seed = listed.seeds.first;
    options.verify = several.verify;
    options.control = display.control();
    const api::RunOutcome run = api::run(bound_registry(), listed.scenario, options);
    return {listed, run.conclusion, 1, run.result.probes, run.warnings};
  }
  api::SeedsOptions options;
  options.verify = several.verify;
  options.until_failure = several.until_failure;
  options.control = display.control();
  const api::SeedsOutcome runs = api::run_planned_seeds(
      bound_registry(), listed.scenario, listed.seeds, options, {in_jobs(several.jobs)});
  return {listed, runs.conclusion, runs.runs, runs.probes, runs.warnings};
}

std::string listed_text(const ListedResult& result, const Palette& palette) {
  const Conclusion& conclusion = result.conclusion;
  const size_t width = api::name_of(conclusion.status()).size();
  const std::string head =
      painted(conclusion.status(), palette) + std::string(std::max(kLabel, width + 1) - width, ' ');
  std::string text = single_line(result.listed.source.path);
  const bool is_plain = conclusion.reasons.empty() && result.runs == 1 &&
                        result.listed.scenario.expect.verdict == Verdict::pass;
  if (!is_plain) text += ": " + conclusion.summary;
  std::string out = hanging(palette, head, text, kLabel);
  out += story_rows(conclusion.evidence.story, palette);
  if (conclusion.passed()) return out;
  const VerdictReason* first = conclusion.first_of_a_run();
  if (first != nullptr && (result.runs > 1 || !first->property.empty()))
    out += labelled(palette, "", first->text);
  return out + labelled_command(palette, "reproduce", result.reproduce());
}

// `listed` is more than the number of results after an interrupt.
Conclusion conclude_listed(const std::vector<ListedResult>& results, size_t listed) {
  Conclusion out;
  size_t passed = 0, undecided = 0, failed = 0;
  for (const ListedResult& result : results) {
    for (VerdictReason reason : result.conclusion.reasons) {
      reason.text = result.listed.source.path + ": " + reason.text;
      out.add(reason);
    }
    const api::Status status = result.conclusion.status();
    if (status == api::Status::interrupted) continue;
    ++(status == api::Status::passed      ? passed
       : status == api::Status::undecided ? undecided
                                          : failed);
  }
  std::string text = count(listed, "scenario") + ": " + std::to_string(passed) + " passed, " +
                     std::to_string(failed) + " failed";
  if (undecided > 0) text += ", " + std::to_string(undecided) + " undecided";
  if (const size_t finished = passed + undecided + failed; finished < listed) {
    out.add({VerdictRule::completion, "interrupted after " + count(finished, "scenario")});
    text += ", " + std::to_string(listed - finished) + " unfinished";
  }
  out.summary = text;
  return out;
}

std::string listed_json(const std::vector<ListedResult>& results, const Conclusion& whole) {
  return report_line([&](JsonWriter& out) {
    out.key("scenarios");
    out.begin_array();
    for (const ListedResult& result : results) {
      out.begin_object();
      out.field("file", result.listed.source.path);
      out.field("scenario", result.listed.scenario.name);
      out.field("protocol", result.listed.scenario.protocol);
      out.field("runs", result.runs);
      out.field("first_seed", std::to_string(result.listed.seeds.first));
      result.conclusion.write_members(out);
      write_story(out, result.conclusion.evidence.story);
      if (!result.conclusion.passed()) out.field("reproduce", result.reproduce());
      out.end_object();
    }
    out.end_array();
    whole.write_members(out);
  });
}

}  // namespace

int run_several(const SeveralScenarios& several, const OutputOptions& output, SummaryFiles& files) {
  std::vector<ListedResult> results;
  std::vector<JunitSuite> suites;
  try {
    for (const ListedScenario& listed : several.scenarios) {
      const ListedResult& result = results.emplace_back(run_listed(listed, several, output.quiet));
      const Conclusion& conclusion = result.conclusion;
      if (!output.quiet || !conclusion.passed())
        write_to(output.people(), listed_text(result, output.palette()));
      warn(listed.scenario, result.warnings);
      warn_of_faults(listed.source.request.selected_faults(), listed.scenario, conclusion.evidence);
      if (conclusion.passed()) warn_of_undetected_mutants(listed.scenario, listed.source.request);
      suites.push_back(junit_suite(listed.scenario, conclusion, result.runs, result.probes,
                                   [&](uint64_t seed) { return result.command(seed); }));
      skip_switched_off_cases(suites.back(), listed.scenario, bound_registry());
      if (conclusion.status() == api::Status::interrupted) break;
    }
  } catch (const Interrupted&) {  // the unfinished run does not count
  }
  const Conclusion whole = conclude_listed(results, several.scenarios.size());
  write_to(stdout,
           output.json() ? listed_json(results, whole) : result_line(whole, output.palette()));
  Conclusion skipped;
  skipped.add({VerdictRule::completion, "interrupted before the scenario finished"});
  for (size_t i = results.size(); i < several.scenarios.size(); ++i)
    suites.push_back(junit_suite(several.scenarios[i].scenario, skipped, 0, {}));
  files.write_junit(suites);
  return static_cast<int>(whole.status());
}

}  // namespace ordain::cli
