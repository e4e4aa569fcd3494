#include "sim/base/text.h"
#include "sim/explore/campaign/worker_runs.h"
#include "sim/run/export/event_text.h"
#include "sim/scenario/faults/byzantine_properties.h"
#include "tools/api/seeds.h"
#include "tools/cli/paragraph.h"
#include "tools/cli/progress.h"
#include "tools/cli/reports/checked_text.h"
#include "tools/cli/reports/configuration_rows.h"
#include "tools/cli/reports/evidence_report.h"
#include "tools/cli/reports/json_report.h"
#include "tools/cli/reports/story_report.h"
#include "tools/cli/run_job.h"
#include "tools/cli/run_report.h"

namespace ordain::cli {
namespace {

constexpr uint64_t kMostPrinted = 20;  // failures, while the seeds run

std::string seeds_summary(const std::string& name, api::Seeds seeds, uint64_t runs,
                          uint64_t unexpected, uint64_t undecided, const Conclusion& conclusion) {
  std::string counts =
      fmt::format("{} passed, {} failed", runs - unexpected, unexpected - undecided);
  if (undecided > 0) counts += fmt::format(", {} undecided", undecided);
  if (unexpected == 0 && conclusion.status() == api::Status::undecided) counts = count(runs, "run");
  const std::string which = seeds.first == seeds.last
                                ? fmt::format("seed {}", seeds.first)
                                : fmt::format("seeds {} to {}", seeds.first, seeds.last);
  return fmt::format("{}, {}: {}{}", name, which, counts, conclusion.uncounted_reasons());
}

std::string failed_seed_text(const RunResult& result, const Scenario& scenario) {
  std::string text = "seed " + std::to_string(result.seed) + ": ";
  if (result.verdict == Verdict::undecided) text += "undecided: " + result.undecided;
  if (result.verdict == Verdict::pass) text += "no violation";
  for (const Violation& violation : result.violations) {
    if (&violation != &result.violations.front()) text += "; ";
    text += violation.property + " violated at " + format_seconds(violation.time.ns) + ": " +
            violation.reason;
  }
  if (scenario.expect.verdict != Verdict::pass)
    text += " (expected: " + scenario.expect.text() + ")";
  return text;
}

Document seeds_document(const RunJob& job, const api::SeedsOutcome& outcome,
                        const std::vector<std::string>& unfinished, int64_t wall_ms) {
  const Scenario& scenario = job.loaded();
  const Conclusion& conclusion = outcome.conclusion;
  Blocks out;
  if (const VerdictReason* first = conclusion.first_of_a_run())
    out += reproduce_row(with_verify(job.seed_command(first->seed), *first));
  out += old_rules_row(scenario) + unchecked_row(switched_off_properties(scenario, job.registry)) +
         evidence_rows(conclusion.evidence, outcome.runs, outcome.probes);
  if (job.command.verify) {
    out += row("verified", "determinism check: {} of {} repeated exactly", outcome.verified,
               count(outcome.runs, "run"));
  }
  out += row("ran", "{} in {}", count(outcome.events, "event"),
             approximate_duration(milliseconds(wall_ms)))
             .only_in(Medium::terminal) +
         row("ran", count(outcome.events, "event")).only_in(Medium::file) +
         unfinished_row(unfinished);
  if (!outcome.failures.empty()) {
    const RunResult& first = outcome.failures.front().result;
    const bool has_lost = conclusion.evidence.fault_kinds.contains("loss");
    out += configuration_rows(job, job.command.scenario, scenario,
                              FailedSeed{first.seed, first.violations, has_lost});
  } else if (outcome.status == api::Status::undecided) {
    out += configuration_rows(job, job.command.scenario, scenario, FailedSeed{job.seeds().first});
  }
  return {
      with_summary(conclusion, seeds_summary(scenario.name, outcome.seeds, outcome.runs,
                                             outcome.unexpected, outcome.undecided, conclusion)),
      out};
}

void write_failed_seed(JsonWriter& out, const api::FailedSeed& failure) {
  const RunResult& result = failure.result;
  out.begin_object();
  out.field("seed", std::to_string(result.seed));
  out.field("verdict", result.verdict);
  out.field("digest", result.digest.hex());
  if (!result.undecided.empty()) out.field("undecided", result.undecided);
  out.key("violations");
  out.begin_array();
  for (const Violation& violation : result.violations)
    write_violation(out, violation, failure.names);
  out.end_array();
  out.end_object();
}

void write_seeds(JsonWriter& out, const RunJob& job, const api::SeedsOutcome& outcome,
                 const std::vector<std::string>& unfinished, int64_t wall_ms) {
  const Scenario& scenario = job.loaded();
  out.field("scenario", scenario.name);
  out.field("protocol", scenario.protocol);
  write_old_rules(out, scenario);
  out.field("runs", outcome.runs);
  out.field("first_seed", std::to_string(outcome.seeds.first));
  out.field("last_seed", std::to_string(outcome.seeds.last));
  out.field("expected", outcome.runs - outcome.unexpected);
  write_failed_seeds(out, outcome);
  write_unfinished(out, unfinished);
  out.field("events", outcome.events);

  const auto unchecked = switched_off_properties(scenario, job.registry);
  if (!unchecked.empty()) out.field("unchecked", unchecked);
  write_evidence_members(out, outcome.conclusion.evidence);
  write_story(out, outcome.conclusion.evidence.story);
  out.field("faults_without_effect", outcome.conclusion.evidence.faults_without_effect());
  write_probes(out, outcome.probes, outcome.conclusion.evidence);
  out.field("interrupted", outcome.interrupted);
  out.field("wall_ms", wall_ms);
}

}  // namespace

Report run_many(RunJob& job) {
  const Stopwatch stopwatch;
  const Scenario& scenario = job.loaded();
  const TimeLimit time(job.command.series.time.value_or(Duration{}));
  ProgressDisplay display(job.output.quiet, job.warn);
  api::SeedsOptions options = job.seeds_options(display);
  uint64_t printed = 0;
  options.on_failure = [&](const api::FailedSeed& failure) {
    const RunResult& result = failure.result;
    if (failure.divergence)
      job.printer.note("seed " + std::to_string(result.seed) + ": " +
                       divergence_text(*failure.divergence, failure.names));
    if (job.output.quiet || scenario.expect.met(result.verdict, result.violations)) return;
    if (++printed <= kMostPrinted)
      job.printer.stream(wrapped(job.palette, failed_seed_text(result, scenario)));
  };
  api::SeedPlan plan{in_jobs(job.jobs, time), time};
  std::vector<std::string> unfinished;
  plan.on_abandoned = [&](uint64_t seed) { unfinished.push_back(std::to_string(seed)); };
  const api::SeedsOutcome outcome =
      api::run_planned_seeds(job.registry, scenario, job.seeds(), options, plan);
  display.finish();

  const int64_t wall_ms = stopwatch.ms();
  Report out = job.report(seeds_document(job, outcome, unfinished, wall_ms), [&](JsonWriter& json) {
    write_seeds(json, job, outcome, unfinished, wall_ms);
  });
  out.add(job.warnings_of(outcome.warnings, outcome.conclusion));
  job.files->add_junit(out, "ordain run", [&] {
    JunitSuite suite =
        junit_suite(job.registry, scenario, outcome.conclusion, outcome.runs, outcome.probes,
                    [&](uint64_t seed) { return job.seed_command(seed).text(); });
    add_unfinished_case(suite, unfinished);
    return std::vector{suite};
  });
  return out;
}

std::string runs_summary(const std::string& name, api::Seeds seeds,
                         const std::vector<const api::Measurements*>& groups,
                         const Conclusion& conclusion) {
  uint64_t runs = 0, expected = 0, undecided = 0;
  for (const api::Measurements* group : groups) {
    runs += group->runs;
    expected += group->expected;
    undecided += group->undecided;
  }
  return seeds_summary(name, seeds, runs, runs - expected, undecided, conclusion);
}

void write_failed_seeds(JsonWriter& out, const api::SeedsOutcome& outcome) {
  out.field("unexpected", outcome.unexpected);
  out.key("failures");
  out.begin_array();
  for (const api::FailedSeed& failure : outcome.failures) write_failed_seed(out, failure);
  out.end_array();
  out.field("verified", outcome.verified);
  out.key("nondeterministic");
  out.begin_array();
  for (const uint64_t seed : outcome.nondeterministic) out.string(std::to_string(seed));
  out.end_array();
}

}  // namespace ordain::cli
