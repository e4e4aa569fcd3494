#include "tools/cli/replay_fix.h"

#include <algorithm>
#include <filesystem>
#include <set>

#include "sim/base/error.h"
#include "sim/base/text.h"
#include "sim/explore/counterexample/record_steps.h"
#include "sim/run/export/event_text.h"
#include "tools/cli/reports/json_report.h"
#include "tools/cli/reports/result_line.h"
#include "tools/files/warnings.h"
#include "tools/files/write_repro.h"

namespace ordain::cli {
namespace {

std::string trial_name(const api::FixTrial& trial) {
  return trial.settings.empty() ? "the unshrunk repro" : "a nearby schedule";
}

std::string trials_text(const std::vector<api::FixTrial>& trials) {
  uint64_t nearby = 0, undecided = 0;
  for (const api::FixTrial& trial : trials) {
    nearby += trial.settings.empty() ? 0 : 1;
    undecided += trial.verdict == Verdict::pass ? 0 : 1;
  }
  return (nearby < trials.size() ? "the unshrunk repro or " : "") +
         count(nearby, "nearby schedule") +
         (undecided == 0 ? "" : " (" + std::to_string(undecided) + " inconclusive)");
}

// Returns the trial that explains why the check has not passed, or null.
const api::FixTrial* deciding_trial(const api::ReplayOutcome& outcome) {
  if (outcome.conclusion.passed()) return nullptr;
  const auto weight = [&](const api::FixTrial& trial) {
    if (trial.violation) return trial.violation->property == outcome.repro.property ? 3 : 2;
    return trial.undecided.empty() ? 0 : 1;
  };
  const auto found = std::ranges::max_element(outcome.trials, {}, weight);
  return found == outcome.trials.end() || weight(*found) == 0 ? nullptr : &*found;
}

std::string trial_failure(const api::FixTrial& trial, const api::ReplayOutcome& outcome) {
  const std::string& property = outcome.repro.property;
  if (!trial.violation) {
    return "the saved schedule passes, but " + trial_name(trial) +
           " is undecided: " + trial.undecided;
  }
  if (trial.violation->property != property) {
    return "the violation of " + property + " does not recur, but " + trial_name(trial) +
           " violates another property, " + trial.violation->property;
  }
  return property + " is still violated in " + trial_name(trial) +
         ", although the saved schedule passes";
}

// The scenario of `ordain test` has the faults that shrinking has removed from its repros.
std::string search_command(const Job& job, const ScenarioOptions& given, const Scenario& repro) {
  const std::filesystem::path folder = std::filesystem::path(given.path).parent_path();
  std::error_code ignored;
  ScenarioOptions searched = given;
  const auto exists = [&](const std::string& path) {
    return std::filesystem::is_regular_file(path, ignored);
  };
  if (exists(folder / "scenario.json") && exists(folder / "results.json")) {
    searched.path = folder / "scenario.json";
  } else {
    if (exists(original_of(given.path))) searched.path = original_of(given.path);
    searched.request.add_settings({R"(/expect={"verdict":"pass"})"});
  }
  return job.suggest("fuzz", searched, repro, {{"--until-failure"}}).text();
}

}  // namespace

std::optional<Scenario> load_original(const Job& job, const ScenarioOptions& given,
                                      const Scenario& shrunk) {
  const ScenarioOptions original{original_of(given.path), given.request, given.inputs};
  std::error_code none;
  if (!is_shrunk(shrunk) || !std::filesystem::is_regular_file(original.path, none)) return {};
  try {
    Scenario out = job.load(original);
    if (read_repro(out).property == read_repro(shrunk).property) return out;
  } catch (const InputError& error) {
    report_warning("the unshrunk repro is not tried: " + std::string(error.what()));
  }
  return {};
}

std::string fix_outcome(const api::ReplayOutcome& outcome) {
  const std::string& property = outcome.repro.property;
  if (const Violation* violation = outcome.run.violation()) {
    return violation->property +
           (violation->property == property ? " is still violated" : " is violated");
  }
  if (const api::FixTrial* trial = deciding_trial(outcome)) return trial_failure(*trial, outcome);
  if (!outcome.conclusion.passed()) return outcome.conclusion.reasons[0].text;
  std::string out = "no property is violated in the saved schedule";
  if (!outcome.missed_faults.empty())
    out += " without " + std::to_string(outcome.missed_faults.size()) + " of its faults";
  if (!outcome.run.result.undecided.empty()) out += ", which is too short to show progress";
  if (!outcome.trials.empty())
    out += "; the violation does not recur in " + trials_text(outcome.trials);
  return out + "; try other seeds too";
}

std::optional<CommandLine> report_trials(const Job& job, const api::ReplayOutcome& outcome,
                                         const ScenarioOptions& given) {
  const api::FixTrial* deciding = deciding_trial(outcome);
  std::set<std::string> properties;
  std::optional<CommandLine> out;
  for (const api::FixTrial& trial : outcome.trials) {
    const bool is_new = trial.violation && properties.insert(trial.violation->property).second;
    if (!is_new && &trial != deciding) continue;
    ScenarioOptions again = given.repeatable(outcome.run.scenario);
    if (trial.is_of_original) again.path = original_of(given.path);
    again.request.add_settings(trial.settings);
    CommandLine command = job.suggest("replay", again, outcome.run.scenario, {{"--expect-pass"}});
    if (&trial == deciding) {
      out = std::move(command);
      continue;
    }
    report_warning(trial_name(trial) + " violates another property, " + trial.violation->property +
                   ": `" + command.text() + "`");
  }
  return out;
}

std::string search_row(const Job& job, const ScenarioOptions& given, const Scenario& repro) {
  return labelled_command(job.palette, "search", search_command(job, given, repro));
}

void write_trial_members(JsonWriter& out, const api::ReplayOutcome& outcome) {
  out.field("missed_faults", outcome.missed_faults);
  write_objects(out, "also_tried", outcome.trials, [&](const api::FixTrial& trial) {
    out.field("original", trial.is_of_original);
    out.field("settings", trial.settings);
    out.field("verdict", trial.verdict);
    if (trial.violation) out.field("property", trial.violation->property);
  });
}

std::string total_row(const std::vector<api::Status>& results, const Palette& palette) {
  size_t passed = 0, failed = 0;
  for (const api::Status status : results) {
    passed += status == api::Status::passed ? 1 : 0;
    failed += status == api::Status::failed ? 1 : 0;
  }
  std::string total = count(results.size(), "repro") + ": " + std::to_string(passed) + " passed, " +
                      std::to_string(failed) + " failed";
  if (const size_t others = results.size() - passed - failed; others > 0)
    total += ", " + std::to_string(others) + " without a verdict";
  return "\n" + labelled(palette, "total", total);
}

}  // namespace ordain::cli
