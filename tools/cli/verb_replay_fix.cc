#include "tools/cli/verb_replay_fix.h"

#include <filesystem>
#include <set>

#include "sim/base/error.h"
#include "sim/base/text.h"
#include "sim/explore/counterexample/record_steps.h"
#include "sim/run/export/event_text.h"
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

}  // namespace

std::optional<Scenario> load_original(const ScenarioOptions& given, const Scenario& shrunk) {
  const ScenarioOptions original{original_of(given.path), given.request, given.inputs};
  std::error_code none;
  if (!is_shrunk(shrunk) || !std::filesystem::is_regular_file(original.path, none)) return {};
  try {
    Scenario out = original.load();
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
  if (!outcome.conclusion.passed()) {
    if (outcome.trials.empty()) return outcome.conclusion.reasons[0].text;
    return property + " is still violated in " + trial_name(outcome.trials.back()) +
           ", although the saved schedule passes";
  }
  std::string out = "no property is violated in the saved schedule";
  if (!outcome.missed_faults.empty())
    out += " without " + std::to_string(outcome.missed_faults.size()) + " of its faults";
  if (!outcome.run.result.undecided.empty()) out += ", which is too short to show progress";
  if (!outcome.trials.empty())
    out += "; the violation does not recur in " + trials_text(outcome.trials);
  return out + "; try other seeds too";
}

std::string report_trials(const api::ReplayOutcome& outcome, const ScenarioOptions& given) {
  std::set<std::string> properties;
  for (const api::FixTrial& trial : outcome.trials) {
    if (!trial.violation || !properties.insert(trial.violation->property).second) continue;
    ScenarioOptions again = given.repeatable(outcome.run.scenario);
    if (trial.is_of_original) again.path = original_of(given.path);
    again.request.add_settings(trial.settings);
    std::string command = again.command("replay", outcome.run.scenario, " --expect-pass");
    if (trial.violation->property == outcome.repro.property) return command;
    report_warning(trial_name(trial) + " violates another property, " + trial.violation->property +
                   ": `" + command + "`");
  }
  return "";
}

void write_trial_members(JsonWriter& out, const api::ReplayOutcome& outcome) {
  out.field("missed_faults", outcome.missed_faults);
  out.key("also_tried");
  out.begin_array();
  for (const api::FixTrial& trial : outcome.trials) {
    out.begin_object();
    out.field("original", trial.is_of_original);
    out.field("settings", trial.settings);
    out.field("verdict", trial.verdict);
    if (trial.violation) out.field("property", trial.violation->property);
    out.end_object();
  }
  out.end_array();
}

}  // namespace ordain::cli
