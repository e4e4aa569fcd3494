#include "tools/programs/grader/grade_answers.h"

#include <ordain/run.h>

#include <algorithm>
#include <filesystem>

#include "sim/explore/shrink/trial.h"
#include "sim/run/export/event_text.h"
#include "sim/run/export/narrator.h"
#include "tools/programs/grader/answer.h"
#include "tools/programs/harness_run.h"

namespace ordain::grader {
namespace {

api::RunOutcome run_answer(const Grading& grading, const PreparedRun& prepared,
                           bool find_mutant_steps = false) {
  api::RunOptions options;
  options.keep_history = false;
  options.find_mutant_steps = find_mutant_steps;
  options.control.stop = grading.control.stop;
  return api::run(grading.registry, prepared, options);
}

bool is_secret_seed(const Grading& grading, const LabTest& test, uint64_t seed) {
  const std::vector<uint64_t> hidden = grading.secret.hidden_seeds(test);
  return !grading.reveal && std::count(hidden.begin(), hidden.end(), seed) > 0;
}

// Returns a failure that the run shows, or that only names the file if its seed is hidden.
Finding failure_in(const Grading& grading, const LabTest& test, const api::RunOutcome& run,
                   RuleKind rule, const std::string& reason) {
  const Scenario& scenario = run.scenario;
  if (is_secret_seed(grading, test, scenario.seed)) {
    return failure(rule, scenario.source + " breaks this rule on a hidden seed");
  }
  Finding out = failure(rule, scenario.source + ": " + reason);
  out.example = programs::text_with_seed(scenario);
  return out;
}

// Checks that the correct protocol passes on every seed.
Finding check_without_mutant(const Grading& grading, const LabTest& test, const Answer& answer) {
  const Scenario correct = answer.scenario("");
  for (const uint64_t seed : answer.seeds()) {
    const api::RunOutcome run = run_answer(grading, answer.prepare(correct, seed));
    if (const Violation* violation = run.violation()) {
      return failure_in(grading, test, run, RuleKind::false_alarm,
                        "even without a mutant, " + violation_sentence(*violation));
    }
    if (run.result.undecided_cause.kind == UndecidedKind::event_limit) {
      return failure_in(grading, test, run, RuleKind::limits,
                        "the run has more than " + count(test.limits.events, "event"));
    }
    if (run.result.verdict == Verdict::undecided) {
      return failure_in(grading, test, run, RuleKind::answer, run.result.undecided);
    }
  }
  return {};
}

Finding check_exposure(const Grading& grading, const LabTest& test, const api::RunOutcome& run) {
  const ExposeTask& task = test.expose.value();
  const std::vector<Violation>& violations = run.result.violations;
  const auto fails = [&](RuleKind rule, const std::string& reason) {
    return failure_in(grading, test, run, rule, reason);
  };
  if (violations.empty()) {
    return fails(RuleKind::expose, run.mutants.empty() ? "no property is violated"
                                                       : "no property is violated; " +
                                                             run.mutants[0].text(run.names));
  }
  const auto is_wanted = [&](const Violation& each) { return each.property == task.violates; };
  if (!task.violates.empty() && std::none_of(violations.begin(), violations.end(), is_wanted)) {
    return fails(RuleKind::expose,
                 "the run violates " + violations[0].property + ", not " + task.violates);
  }
  const uint64_t faults = shrinking::size_of(run.result, 0).faults;
  if (!task.max_faults || faults <= *task.max_faults) return {};
  return fails(RuleKind::limits, "the run violates " + violations[0].property + " with " +
                                     count(faults, "fault") + ", and the limit is " +
                                     std::to_string(*task.max_faults) + "; try `ordain shrink`");
}

// The answer passes if one of its seeds exposes the mutant. Feedback is about its own seed.
Finding try_expose(const Grading& grading, const LabTest& test) {
  const ExposeTask& task = test.expose.value();
  const Answer answer(grading, test, task.answer);
  Finding out = check_without_mutant(grading, test, answer);
  if (out.status != TestStatus::passed) return out;
  const Scenario mutated = answer.scenario(task.mutant);
  for (const uint64_t seed : answer.seeds()) {
    const bool is_first = out.status == TestStatus::passed;
    Finding found =
        check_exposure(grading, test, run_answer(grading, answer.prepare(mutated, seed), is_first));
    if (found.status == TestStatus::passed) return found;
    if (is_first) out = std::move(found);
  }
  return out;
}

bool catches_mutant(const Grading& grading, const Answer& answer, const std::string& mutant) {
  try {
    const Scenario mutated = answer.scenario(mutant);
    const std::vector<uint64_t> seeds = answer.seeds();
    return std::any_of(seeds.begin(), seeds.end(), [&](uint64_t seed) {
      return run_answer(grading, answer.prepare(mutated, seed)).violation() != nullptr;
    });
  } catch (const InputError&) {  // the answer's settings hide this mutant
    return false;
  }
}

// Returns the scenario files in the folder, relative to the submission and sorted.
std::vector<std::string> answer_files(const Grading& grading, const std::string& folder) {
  namespace fs = std::filesystem;
  std::vector<std::string> out;
  std::error_code ignored;
  const fs::path path = fs::path(grading.submission) / folder;
  if (fs::is_symlink(path, ignored)) return out;
  for (const fs::directory_entry& entry : fs::directory_iterator(path, ignored)) {
    const std::string name = entry.path().filename().string();
    const bool is_scenario = name.ends_with(".json") || name.ends_with(".jsonc");
    if (is_scenario && !name.starts_with('.')) out.push_back((fs::path(folder) / name).string());
  }
  std::sort(out.begin(), out.end());
  return out;
}

// Removes the mutants that the file catches from `missed`. Returns why the file does not count.
Finding try_catch(const Grading& grading, const LabTest& test, const std::string& file,
                  std::vector<std::string>& missed) {
  try {
    const Answer answer(grading, test, file);
    Finding out = check_without_mutant(grading, test, answer);
    if (out.status != TestStatus::passed) return out;
    std::erase_if(missed, [&](const auto& each) { return catches_mutant(grading, answer, each); });
    return out;
  } catch (const InputError& error) {
    return failure(RuleKind::answer, error.what());
  }
}

Finding without_hidden_details(const Grading& grading, const LabTest& test, Finding finding) {
  if (grading.shows(test)) return finding;
  return {finding.status, finding.rule, "", finding.score};
}

}  // namespace

Finding grade_expose(const Grading& grading, const LabTest& test) {
  Finding out;
  try {
    out = try_expose(grading, test);
  } catch (const InputError& error) {
    out = failure(RuleKind::answer, error.what());
  }
  if (out.status == TestStatus::passed) out.score = test.points;
  return without_hidden_details(grading, test, std::move(out));
}

Finding grade_catch(const Grading& grading, const LabTest& test) {
  const CatchTask& task = test.catches.value();
  const std::vector<std::string> files = answer_files(grading, task.answers);
  if (files.empty() || files.size() > task.max_scenarios) {
    const std::string reason = "the folder " + task.answers + " has " +
                               count(files.size(), ".json file") + ", and the lab allows 1 to " +
                               std::to_string(task.max_scenarios);
    return without_hidden_details(grading, test, failure(RuleKind::answer, reason));
  }
  std::vector<std::string> missed = grading.secret.mutants(test);
  const size_t total = missed.size();
  Finding out;
  size_t refused = 0;
  for (size_t i = 0; i < files.size() && !missed.empty(); ++i) {
    Finding found = try_catch(grading, test, files[i], missed);
    if (found.status != TestStatus::passed && refused++ == 0) out = std::move(found);
  }
  if (missed.empty()) return {TestStatus::passed, {}, "", test.points};
  const size_t caught = total - missed.size();
  const std::string tally =
      "the scenarios catch " + std::to_string(caught) + " of " + count(total, "mutant");
  if (refused > 0) {
    out.reason = tally + ", with " + count(refused, "file") + " disqualified. " + out.reason;
  } else {
    const bool names_them = task.hidden == 0 || grading.reveal;
    out =
        failure(RuleKind::catches, tally + (names_them ? "; they miss " + join(missed, ", ") : ""));
  }
  out.score = test.points * static_cast<int64_t>(caught) / static_cast<int64_t>(total);
  return without_hidden_details(grading, test, std::move(out));
}

}  // namespace ordain::grader
