// `ordain run A B ...`: a line for each scenario, and one result for all of them.
#include <algorithm>

#include "sim/base/interrupted.h"
#include "sim/base/text.h"
#include "sim/explore/campaign/worker_runs.h"
#include "sim/platform/handler_output.h"
#include "sim/run/export/event_text.h"
#include "tools/api/seeds.h"
#include "tools/cli/paragraph.h"
#include "tools/cli/progress.h"
#include "tools/cli/reports/json_report.h"
#include "tools/cli/reports/story_report.h"
#include "tools/cli/run_job.h"

namespace ordain::cli {
namespace {

struct ListedResult {
  const RunJob& job;
  size_t index = 0;
  Conclusion conclusion;
  uint64_t runs = 0;
  std::map<std::string, uint64_t> probes;
  std::vector<Problem> warnings;
  const ListedScenario& listed = job.scenarios[index];

  // Returns the command that shows why the scenario has not passed.
  std::string reproduce() const {
    if (const VerdictReason* first = conclusion.first_of_a_run())
      return with_verify(job.seed_command(first->seed, index), *first);
    const CommandLine out = job.seed_command(listed.seeds.first, index);
    return (runs > 1 ? out.with("--runs", std::to_string(runs)) : out).text();
  }
};

ListedResult run_listed(const RunJob& job, size_t index) {
  const ListedScenario& listed = job.scenarios[index];
  ProgressDisplay display(job.output.quiet, job.warn);
  if (!job.command.has_many_seeds()) {
    api::RunOptions options;
    options.keep_history = false;
    options.seed = listed.seeds.first;
    options.verify = job.command.verify;
    options.control = display.control();
    platform::show_next_run();
    const api::RunOutcome run = api::run(job.registry, listed.scenario, options);
    return {job, index, run.conclusion, 1, run.result.probes, run.warnings};
  }
  const api::SeedsOutcome runs = api::run_planned_seeds(
      job.registry, listed.scenario, listed.seeds, job.seeds_options(display), {in_jobs(job.jobs)});
  return {job, index, runs.conclusion, runs.runs, runs.probes, runs.warnings};
}

Blocks listed_rows(const ListedResult& result, const Palette& palette) {
  const Conclusion& conclusion = result.conclusion;
  const size_t width = api::name_of(conclusion.status()).size();
  const std::string head =
      painted(conclusion.status(), palette) + std::string(std::max(kLabel, width + 1) - width, ' ');
  std::string text = single_line(result.listed.source.path);
  const bool is_plain = conclusion.reasons.empty() && result.runs == 1 &&
                        result.listed.scenario.expect.verdict == Verdict::pass;
  if (!is_plain) text += ": " + conclusion.summary;
  Blocks out =
      Drawing{hanging(palette, head, text, kLabel)} + story_rows(conclusion.evidence.story);
  if (conclusion.passed()) return out;
  const VerdictReason* first = conclusion.first_of_a_run();
  if (first != nullptr && (result.runs > 1 || !first->property.empty()))
    out += row("", first->text);
  return out + reproduce_row(result.reproduce());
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
  std::string text =
      fmt::format("{}: {} passed, {} failed", count(listed, "scenario"), passed, failed);
  if (undecided > 0) text += fmt::format(", {} undecided", undecided);
  if (const size_t finished = passed + undecided + failed; finished < listed) {
    out.add({VerdictRule::completion, "interrupted after " + count(finished, "scenario")});
    text += fmt::format(", {} unfinished", listed - finished);
  }
  out.summary = text;
  return out;
}

void write_listed(JsonWriter& out, const std::vector<ListedResult>& results) {
  write_objects(out, "scenarios", results, [&](const ListedResult& result) {
    out.field("file", result.listed.source.path);
    out.field("scenario", result.listed.scenario.name);
    out.field("protocol", result.listed.scenario.protocol);
    out.field("runs", result.runs);
    out.field("first_seed", std::to_string(result.listed.seeds.first));
    result.conclusion.write_members(out);
    write_story(out, result.conclusion.evidence.story);
    if (!result.conclusion.passed()) out.field("reproduce", result.reproduce());
  });
}

}  // namespace

Report run_several(RunJob& job) {
  std::vector<ListedResult> results;
  std::vector<JunitSuite> suites;
  try {
    for (size_t i = 0; i < job.scenarios.size(); ++i) {
      const ListedResult& result = results.emplace_back(run_listed(job, i));
      const Scenario& scenario = result.listed.scenario;
      const Conclusion& conclusion = result.conclusion;
      if (!job.output.quiet || !conclusion.passed())
        job.printer.stream(text_of(listed_rows(result, job.palette), job.palette));
      job.printer.warn(job.warnings_of(result.warnings, conclusion, i));
      if (conclusion.passed())
        job.printer.warn(
            undetected_mutant_warnings(job.registry, scenario, job.command.scenario.request));
      suites.push_back(
          junit_suite(job.registry, scenario, conclusion, result.runs, result.probes,
                      [&](uint64_t seed) { return job.seed_command(seed, i).text(); }));
      if (conclusion.status() == api::Status::interrupted) break;
    }
  } catch (const Interrupted&) {  // the unfinished run does not count
  }
  const Conclusion whole = conclude_listed(results, job.scenarios.size());
  Report out = job.report({whole}, [&](JsonWriter& json) { write_listed(json, results); });
  Conclusion skipped;
  skipped.add({VerdictRule::completion, "interrupted before the scenario finished"});
  for (size_t i = results.size(); i < job.scenarios.size(); ++i)
    suites.push_back(junit_suite(job.registry, job.scenarios[i].scenario, skipped, 0, {}));
  job.files->add_junit(out, "ordain run", [&] { return suites; });
  return out;
}

}  // namespace ordain::cli
