#include <ordain/explore.h>
#include <ordain/run.h>

#include <chrono>

#include "sim/base/text.h"
#include "sim/check/job_goal.h"
#include "sim/explore/campaign/lost_run.h"
#include "sim/explore/campaign/time_limit.h"
#include "sim/explore/variations/story_search.h"
#include "sim/run/export/event_text.h"
#include "sim/story/story.h"
#include "tools/api/explore_for_report.h"
#include "tools/api/explore_verdict.h"
#include "tools/api/repro_files.h"
#include "tools/api/run_steps.h"
#include "tools/files/command_line.h"
#include "tools/files/path_claims.h"
#include "tools/files/write_repro.h"

namespace ordain::api {
namespace {

// Returns why the search has shown less than its budget requires, or "".
std::string shortfall_of(const StoryCoverage& coverage, const StoryBudget& budget) {
  using End = StoryCoverage::End;
  if (coverage.cut_by == End::none && coverage.levels.empty())
    return "the story has no place for a fault that the protocol tolerates";
  const bool is_cut = coverage.cut_by == End::runs || coverage.cut_by == End::time;
  if (!is_cut || coverage.complete_faults >= budget.faults.value_or(1)) return "";
  return "the budget ended before all placements of " +
         count(coverage.complete_faults + 1, "fault") + " were tried; raise " +
         (coverage.cut_by == End::runs ? "--runs" : "--time");
}

// Returns why passing variations show nothing, or "". Only required expectations judge them.
std::string why_variations_are_unchecked(const Registry& registry, const PreparedRun& workload) {
  if (workload.scenario.story->has_required_checks()) return "";
  Scenario plain = workload.scenario;
  plain.story.reset();
  if (std::string why = why_nothing_is_checked(plain, registry, plain.liveness.on); !why.empty())
    return why;
  const std::shared_ptr<const JobGoal> job = awaited_job(registry, plain);
  if (!job) return "";
  bool has_ended = false;
  RunWatch watch;
  watch.on_event = [&](const TraceEvent& event, const Scenario& /*sampled*/) {
    has_ended |= event.kind == EventKind::fact && job->ends_job(event.fact);
  };
  drive(workload.scenario, workload.spec, watch);
  if (has_ended) return "";
  return "no job ends even without a placed fault; let the story wait for one, or set "
         "/expect/blocked=true";
}

Conclusion conclude_story(const Registry& registry, const PreparedRun& workload,
                          const variations::StorySearchResult& found, const StoryBudget& budget) {
  const Scenario& story = workload.scenario;
  const StoryCoverage& coverage = found.coverage;
  const bool is_interrupted = coverage.cut_by == StoryCoverage::End::interrupted;
  const std::string shortfall = shortfall_of(coverage, budget);
  ScenarioOutcome outcome = found.outcome;
  if (!shortfall.empty()) outcome.objections = {{VerdictRule::limits, shortfall}};
  if (shortfall.empty() && !is_interrupted && !found.failure) {
    const std::string why = why_variations_are_unchecked(registry, workload);
    if (!why.empty()) outcome.objections.push_back({VerdictRule::checkers, why});
  }
  Conclusion out = conclude(outcome, is_interrupted);
  if (is_interrupted) return out;
  if (!shortfall.empty()) {
    out.summary = shortfall;
  } else if (found.failure && found.failure->run.verdict == Verdict::violation) {
    out.summary = verdict_text(story.expect, Verdict::violation, found.failure->run.violations, "");
  } else if (out.passed() && !found.failure) {
    out.summary = "no violation in " + coverage.text();
  }
  return out;
}

// Takes the failure's run along the path of failure_path.h.
void examine_variation(const Registry& registry, const Scenario& scenario, const RunSummary& run,
                       const ExploreStoryOptions& options, ExploreStoryOutcome& out) {
  const Value tree = make_campaign_repro(scenario, registry, run, 0, options.workers);
  const Scenario found = read_scenario(tree, scenario.source, registry);
  const Violation* violation = run.violations.empty() ? nullptr : &run.violations.front();
  std::string path = options.save_as;
  if (path.empty() && options.save_repro) {
    path = safe_file_name(scenario.name) + "-" +
           safe_file_name(violation != nullptr ? violation->property : "undecided") + ".repro.json";
  }
  SavedFailure saved;
  ReproFiles files(registry, {path, scenario.source}, tree, saved, options.control.warn);
  FailurePlan plan{.store = path.empty() ? nullptr : &files,
                   .verifies = true,
                   .violation = violation,
                   .stop = options.control.stop,
                   .progress = options.control.progress};
  const TimeLimit time(options.budget.time, milliseconds(out.wall_ms));
  bool is_late = false;
  if (can_shrink(run))
    plan.shrinking.emplace().stop = [&] {
      return is_late = time.has_ended(TimeLimit::Work::shrinking);
    };
  if (violation != nullptr && has_crashed_handler(registry, scenario, run, *violation) &&
      !is_safe_to_repeat(registry, found, options.control)) {
    saved.trouble = kCorruptsMemory;
    plan.may_repeat = false;
  }
  plan.may_repeat &= !is_lost(run);
  options.control.report({"failures", 0, 0, "verifying and shrinking"});
  ExaminedFailure examined = examine_failure(registry, found, plan);
  StoryFailure& failure = *out.failure;
  if (plan.may_repeat) failure.run = examined.shrunk_run.value_or(found);
  failure.steps = std::move(examined.steps);
  failure.repro = saved.repro;
  failure.trouble = saved.trouble;
  failure.shrunk_story = saved.shrunk_story;
  if (examined.shrunk && is_late && !saved.repro.empty() && saved.trouble.empty()) {
    failure.trouble = "--time has ended the shrinking; to continue it: " +
                      suggested_command(registry, "shrink", saved.repro).text();
  }
  if (examined.is_interrupted) add_reason(out, interruption());
  if (!examined.divergence) return;
  failure.trouble = "the failing run does not repeat: " + difference_text(*examined.divergence);
  add_reason(out, {VerdictRule::determinism, failure.trouble});
}

void add_story_failure(const Registry& registry, const variations::VariedStory& story,
                       variations::StorySearchResult::Failure found,
                       const ExploreStoryOptions& options, ExploreStoryOutcome& out) {
  RunSummary& run = found.run;
  const Scenario& scenario = (found.variation ? story.workload() : story.as_written()).scenario;
  out.failure = {run.violations, run.undecided, !found.variation};
  const variations::Variation placed = found.variation.value_or(variations::Variation{});
  for (const variations::Placement& fault : placed)
    out.failure->faults.push_back(placement_text(fault, story.length(), out.names.groups()));
  if (is_unfinished(run)) return;
  story.add_choices(placed, options.workers, options.control.stop, run);
  if (options.control.stopped()) throw Interrupted{};
  examine_variation(registry, scenario, run, options, out);
}

}  // namespace

ExploreStoryOutcome explore_story_for_report(const Registry& registry, const Scenario& scenario,
                                             const ExploreStoryOptions& options) {
  if (options.budget.faults == 0U || options.workers.jobs == 0) {
    throw InputError(options.workers.jobs == 0 ? "--jobs" : "--faults",
                     Problem{"", "0 is too few", "at least 1", ""});
  }
  const PathClaimScope claims;
  const variations::VariedStory story(scenario, registry);
  std::optional<OutputFile> file;  // tries the path before the search, and keeps a pipe open
  if (!options.save_as.empty()) file.emplace("--save-repro", options.save_as, scenario.source);
  if (options.on_start) options.on_start(story.as_written().scenario);
  const auto report = [&](const StoryCoverage& now) {
    const StoryCoverage::Level& level = now.levels.back();
    const std::string unit = "placements of " + count(now.levels.size(), "fault");
    options.control.report({unit, level.tried, std::max(level.planned, level.tried)});
  };
  const auto start = std::chrono::steady_clock::now();
  const variations::StorySearchResult found =
      search_story(story, {options.budget, options.workers, options.control.stop, report});
  const auto spent = std::chrono::steady_clock::now() - start;
  ExploreStoryOutcome out{{}, Names(make_cast(story.workload().spec)), found.coverage};
  out.wall_ms = std::chrono::duration_cast<std::chrono::milliseconds>(spent).count();
  set_conclusion(out, conclude_story(registry, story.workload(), found, options.budget));
  out.events = found.outcome.events;
  if (out.conclusion.passed() && !found.failure)
    out.warnings = api::run(registry, story.as_written()).warnings;
  if (found.failure && found.coverage.cut_by != StoryCoverage::End::interrupted)
    add_story_failure(registry, story, *found.failure, options, out);
  return out;
}

ExploreStoryOutcome explore_story(const Registry& registry, const Scenario& scenario,
                                  const ExploreStoryOptions& options) {
  ExploreStoryOutcome out = explore_story_for_report(registry, scenario, options);
  if (!out.failure) return out;
  if (options.control.stopped()) throw Interrupted{};
  if (options.save_repro || !options.save_as.empty())
    require_saved(out.failure->repro, out.failure->trouble);
  return out;
}

}  // namespace ordain::api
