#include "tools/cli/fuzz_report.h"

#include <algorithm>

#include "sim/base/json_writer.h"
#include "sim/base/text.h"
#include "sim/explore/campaign/lost_run.h"
#include "sim/explore/campaign/system_campaign.h"
#include "sim/explore/campaign/tally.h"
#include "sim/explore/campaign/test_groups.h"
#include "sim/explore/counterexample/fault_needs.h"
#include "sim/explore/shrink/budget.h"
#include "sim/scenario/faults/byzantine_properties.h"
#include "sim/scenario/in_vain.h"
#include "sim/scenario/swarm/setting_times.h"
#include "tools/api/save_failures.h"
#include "tools/cli/campaign_end.h"
#include "tools/cli/reports/checked_text.h"
#include "tools/cli/reports/evidence_report.h"
#include "tools/cli/reports/failure_report.h"
#include "tools/cli/reports/json_report.h"
#include "tools/cli/reports/story_report.h"
#include "tools/cli/reports/system_report.h"
#include "tools/cli/run_report.h"
#include "tools/report/pages/failure_page.h"

namespace ordain::cli {
namespace {

ScenarioOutcome totals_of(const CampaignOutcome& outcome) {
  Tally all{Scenario{}};
  for (const ScenarioOutcome& each : outcome.scenarios) all.add(each);
  return all.outcome();
}

uint64_t per_second(uint64_t count, int64_t ms) {
  return ms > 0 ? count * 1000 / static_cast<uint64_t>(ms) : 0;
}

// A run counts only the probes that its configuration allows, so the others have no count at all.
std::string reach_text(const ScenarioOutcome& outcome) {
  if (outcome.unreached.empty()) return "";
  std::vector<std::string> ruled_out = outcome.unreached;
  std::erase_if(ruled_out,
                [&](auto& name) { return outcome.runs == 0 || outcome.probes.contains(name); });
  const std::string missed = "required, but not reached: " + join(outcome.unreached, ", ");
  if (outcome.reach_missed && !ruled_out.empty()) {
    return fmt::format(
        "{}; the settings of every run ruled out {}: change the settings or edit /reach", missed,
        join(ruled_out, ", "));
  }
  if (outcome.reach_missed)
    return missed + "; try more runs, add the faults that they need, or edit /reach";
  if (!outcome.as_expected) return missed;
  return fmt::format("{}; a campaign of {} or more runs would be undecided", missed, kRunsToReach);
}

// A campaign with new seeds cannot simply be run again, so its log has the whole command.
Blocks seed_row(const FuzzReport& report, const SavedFailure& saved) {
  const RunSummary& run = saved.failure.first;
  const bool has_new_seeds = report.command != nullptr && report.command->seed.is_random;
  if (!has_new_seeds && !saved.repro.empty() && !run.token.empty())
    return row("seed", run.token + " (for --seed, if you lack the saved file)") +
           reproduce_row(saved.failure.seed_command, "from seed").only_in(Medium::file);
  if (!saved.failure.seed_command.empty())
    return reproduce_row(saved.failure.seed_command, "from seed");
  if (!run.token.empty()) return command_row("seed", run.token);
  return row("seed", "{}, in a campaign that an earlier release began; use the repro", run.seed());
}

const DistinctFailure* primary_of(const FuzzReport& report, const SavedFailure& saved) {
  return primary_failure(report.outcome.scenarios[saved.scenario], saved.failure);
}

// Names the system's other swarms in which the same failure occurred.
Blocks duplicates_row(const FuzzReport& report, const SavedFailure& saved) {
  std::vector<std::string> names;
  uint64_t runs = 0;
  for (size_t i = saved.scenario + 1; i < system_range(report.scenarios, saved.scenario).end; ++i) {
    for (const DistinctFailure& other : report.outcome.scenarios[i].failures) {
      if (other.violation.fingerprint != saved.failure.violation.fingerprint) continue;
      names.push_back(report.scenarios[i].scenario.name);
      runs += other.count;
    }
  }
  if (names.empty()) return {};
  return row("also", "in {} of {}", count(runs, "run"), join(names, ", "));
}

Blocks mutant_scenario_row(const CampaignScenario& each) {
  if (each.role != ScenarioRole::mutant_scenario) return {};
  return row("note",
             "no run of a swarm exposed the mutant, so the campaign continued with the "
             "mutant's own scenario, " +
                 each.scenario.name);
}

Blocks heading_of_failure(const FuzzReport& report, const SavedFailure& saved) {
  const DistinctFailure& failure = saved.failure;
  std::string runs = "in " + count(failure.count, "run");
  if (report.scenarios.size() > 1) runs += " of " + report.scenarios[saved.scenario].scenario.name;
  runs += fmt::format(", first in run {}", failure.first.index() + 1);
  if (failure.expected) runs += " (expected)";
  if (failure.is_undecided()) {
    const Violation& shown = saved.steps.empty() ? failure.violation : saved.steps.violation;
    return rows_under("undecided", {runs, shown.reason});
  }
  std::vector<std::string> others;
  for (const SavedFailure& other : report.failures) {
    const DistinctFailure* primary =
        other.scenario == saved.scenario ? primary_of(report, other) : nullptr;
    if (primary == nullptr || primary->violation.fingerprint != failure.violation.fingerprint)
      continue;
    others.push_back(other.failure.violation.property + " in " + count(other.failure.count, "run"));
  }
  return violated_rows(failure.violation, runs, saved.steps) + row("also", join(others, ", "));
}

Blocks heading_of_only_run(const FuzzReport& report, const SavedFailure& saved) {
  const Violation& violation = saved.failure.violation;
  if (saved.failure.is_undecided())
    return row("undecided",
               report.conclusion.summary.ends_with(violation.reason) ? "" : violation.reason);
  const Groups& nodes = report.scenarios.front().scenario.nodes;
  Blocks out = violated_rows(violation, place_of(violation, saved.steps, nodes), saved.steps);
  for (const Violation& other : saved.failure.first.violations) {
    if (other.fingerprint != violation.fingerprint && saved.steps.empty())
      out += row("also", "{}: {}", other.property, other.reason);
  }
  return out;
}

// Shows the failing run, and says which one it is.
Blocks failing_run_blocks(const FuzzReport& report, const SavedFailure& saved) {
  const Blocks trouble = row("warning", saved.trouble);
  if (report.only_run && &saved == &report.failures.front()) return *report.only_run + trouble;
  // The steps say what mattered.
  const std::string swarm = saved.steps.empty() ? join(saved.failure.first.swarm, ", ") : "";
  return set_apart(StepList{saved.steps, "shrunk", false, saved.scenario}) +
         last_state_lines(saved) + trouble + row("swarm", with_rounded_durations(swarm)) +
         row("fingerprint", hex64(saved.failure.violation.fingerprint)).only_in(Medium::file) +
         seed_row(report, saved);
}

// Names the file whose lines the violation's reason cites, if it cites any.
Blocks cited_history_line(const SavedFailure& saved, const Scenario& scenario) {
  const Violation& violation = saved.failure.violation;
  const bool cites_lines = scenario.nodes.is_cluster_file() && violation.property == "consistent";
  if (!cites_lines || saved.evidence.empty()) return {};
  return command_row("history", saved.evidence + "/history.edn");
}

Blocks continue_lines(const Registry& registry, const SavedFailure& saved) {
  if (!saved.shrinking_cut_short || saved.repro.empty()) return {};
  const char* budget = shrinking::more_replays(saved.steps.of_programs);
  return row("note", "shrinking stopped early; a smaller run may exist") +
         command_row("continue",
                     suggested_command(registry, "shrink", saved.repro).text() + budget);
}

Blocks failure_blocks(const FuzzReport& report, const SavedFailure& saved) {
  const DistinctFailure& failure = saved.failure;
  Blocks out = failure_section(saved) +
               (report.only_run ? heading_of_only_run : heading_of_failure)(report, saved) +
               duplicates_row(report, saved) + failing_run_blocks(report, saved) +
               continue_lines(report.registry, saved) +
               cited_history_line(saved, report.scenarios[saved.scenario].scenario) +
               command_row("story", saved.shrunk_story) + command_row("evidence", saved.evidence);
  if (saved.repro.empty()) return out;
  out += reproduce_row(failure.again) +
         debug_row(suggested_command(report.registry, "replay", saved.repro), saved.steps);
  const std::string page = ordain::report::page_of_failure(saved);
  return ordain::report::is_result_page(page) ? out + page_row(page) : out;
}

Blocks nondeterminism_rows(const ScenarioOutcome& outcome) {
  Blocks out;
  for (const auto& [seed, what] : outcome.nondeterministic)
    out += row("differs", "nondeterminism: seed {}, {}", seed, what);
  return out;
}

// A scenario need not have faults, or long ones, but a pass then shows less.
Blocks missing_faults_row(const Scenario& scenario, const ScenarioOutcome& outcome) {
  if (scenario.nodes.subject() != TestSubject::protocol || !outcome.as_expected) return {};
  if (!is_sampled(scenario) && outcome.evidence.faults.empty() && !has_uncounted_faults(scenario))
    return row("faults", "the scenario has none; try --faults auto");
  const SettingTime* time = setting_beyond_faults(scenario);
  return row("faults", time == nullptr ? "" : "none outlasted " + time->text());
}

Blocks scenario_rows(const FuzzReport& report, size_t i) {
  const ScenarioOutcome& outcome = report.outcome.scenarios[i];
  const Scenario& scenario = report.scenarios[i].scenario;
  const uint64_t seed = report.options.first_seed;
  std::string about = (scenario.name == scenario.protocol ? "" : ", " + scenario.protocol) + ": " +
                      count(outcome.runs, "run");
  if (outcome.runs > 0) about += fmt::format(", seeds {} to {}", seed, seed + outcome.span - 1);
  if (outcome.runs > 0 && outcome.span > outcome.runs) about += " with gaps";
  Blocks out = Row{.label = "scenario", .text = about, .subject = scenario.name} +
               old_rules_row(scenario) + unfinished_row(outcome.unfinished_seeds) +
               row("result", report.scenarios.size() > 1 ? conclude(outcome).summary : "") +
               nondeterminism_rows(outcome);
  // The other rows say how much a pass is worth.
  for (const DistinctFailure& failure : outcome.failures) {
    if (!failure.expected && !failure.is_undecided()) return out;
  }
  // A protocol has dozens of probes, but those of a program tell what its servers did.
  const std::string hit =
      scenario.nodes.subject() == TestSubject::protocol ? "" : counts_text(outcome.probes);
  return out + unchecked_row(switched_off_properties(scenario, report.registry)) +
         one_size_row(report.scenarios, report.outcome, i) +
         evidence_rows(outcome.evidence, outcome.runs, outcome.probes) +
         row("probes", hit.empty() ? "" : "runs that reached each: " + hit) +
         missing_faults_row(scenario, outcome) + row("reach", reach_text(outcome));
}

// Reports the scenarios of one system together.
Blocks system_rows(const FuzzReport& report, SystemRange system) {
  Tally tally{Scenario{}};
  std::vector<std::string> swarms, unfinished, unchanged;
  const bool has_options = report.scenarios[system.first].has_options;
  Blocks remarks;
  for (size_t i = system.first; i < system.end; ++i) {
    const ScenarioOutcome& outcome = report.outcome.scenarios[i];
    const CampaignScenario& each = report.scenarios[i];
    const std::string& name = each.scenario.name;
    tally.add(outcome);
    if (each.role != ScenarioRole::mutant_scenario)
      swarms.push_back(fmt::format("{} {}", name, outcome.runs));
    if (has_options && !each.has_options) unchanged.push_back(name);
    unfinished.insert(unfinished.end(), outcome.unfinished_seeds.begin(),
                      outcome.unfinished_seeds.end());
    remarks += mutant_scenario_row(each) + nondeterminism_rows(outcome);
    if (outcome.reach_missed) {
      remarks += row("reach", name + ": " + reach_text(outcome));
    } else if (!outcome.objections.empty()) {
      remarks += row("result", name + ": " + conclude(outcome).summary);
    }
  }
  if (!unchanged.empty())
    remarks += row("as written", "the options do not fit " + join(unchanged, ", "));
  const uint64_t seed = report.options.first_seed;
  const std::string from = seed == 1 ? "" : ", from seed " + std::to_string(seed);
  Blocks out = row("swarms", "runs of each{}: {}", from, join(swarms, ", ")) +
               old_rules_row(report.scenarios[system.first].scenario) + unfinished_row(unfinished) +
               remarks;
  ScenarioOutcome all = tally.outcome();
  if (has_violation(all)) return out;
  // A rule's path has another meaning in each swarm.
  std::erase_if(all.evidence.faults, [](const auto& fault) { return fault.first != "byzantine"; });
  if (system.end - system.first > 1) all.evidence.story.account.reset();
  std::erase_if(all.probes, [](const auto& probe) { return probe.second > 0; });
  const Scenario& first = report.scenarios[system.first].scenario;
  out += unchecked_row(switched_off_properties(first, report.registry));
  out += one_size_row(report.scenarios, report.outcome, system.first);
  return out + evidence_rows(all.evidence, all.runs, all.probes);
}

Blocks totals_rows(const FuzzReport& report) {
  const ScenarioOutcome totals = totals_of(report.outcome);
  const int64_t ms = report.outcome.wall_ms;
  const uint64_t resumed = report.outcome.resumed_runs,
                 rate = per_second(totals.runs - resumed, ms);
  const std::string work = count(totals.runs, "run") + " and " + count(totals.events, "event");
  Blocks effort =
      row("ran", "{} in {}{}, strategy {}", work, approximate_duration(milliseconds(ms)),
          rate > 0 ? fmt::format(" ({} runs/s)", rate) : "", report.options.strategy);
  if (resumed > 0)
    effort += row("resumed", "{} of these runs came from {}", resumed, report.options.resume);
  Blocks out = single_runs_row(report.outcome) + std::move(effort).only_in(Medium::terminal) +
               row("ran", work).only_in(Medium::file);
  if (report.runs_earlier_build)
    out += row("build", "an earlier one, which the saved runs recorded");
  const uint64_t repeated = totals.verified + totals.nondeterministic.size();
  if (repeated == 0) return out;
  return out + row("verified", "determinism check: {} of {} repeated exactly", totals.verified,
                   count(repeated, "sampled run"));
}

void write_failure(JsonWriter& out, const SavedFailure& saved, const FuzzReport& report) {
  const DistinctFailure& failure = saved.failure;
  const bool lost = is_lost(failure.first);
  out.begin_object();
  out.field("property", failure.violation.property);
  out.field("fingerprint", hex64(failure.violation.fingerprint));
  out.field("seed", std::to_string(failure.first.seed()));
  write_text_or_null(out, "seed_token", failure.first.token);
  out.field("count", failure.count);
  if (!failure.seeds.empty()) out.field("seeds", failure.seeds);
  if (const DistinctFailure* primary = primary_of(report, saved)) {
    out.field("part_of", hex64(primary->violation.fingerprint));
  }
  out.field("runs_to_first", failure.first.index() + 1);
  write_text_or_null(out, "repro", saved.repro);
  const StoryCounts counts = saved.original.value_or(failure.first.counts);
  write_size(out, "original", lost ? std::nullopt : std::optional(counts),
             saved.shrunk ? std::optional(saved.original_steps) : std::nullopt);
  write_size(out, "shrunk", saved.shrunk, saved.shrunk_steps);
  out.field("scenario", report.scenarios[saved.scenario].scenario.name);
  out.field("reason", failure.violation.reason);
  out.field("expected", failure.expected);
  out.field("swarm", failure.first.swarm);
  out.field("again", failure.again);
  write_text_or_null(out, "seed_command", failure.seed_command);
  out.field("strategy_choices", static_cast<uint64_t>(failure.first.answered.size()));
  if (!failure.first.settings.empty()) out.field("strategy_settings", failure.first.settings);
  if (!saved.shrunk_story.empty()) out.field("shrunk_story", saved.shrunk_story);
  if (!saved.evidence.empty()) out.field("evidence_folder", saved.evidence);
  write_last_states(out, saved);
  if (!saved.trouble.empty()) out.field("trouble", saved.trouble);
  if (!saved.steps.empty()) {
    out.key("counterexample");
    saved.steps.write(out, "virtual_time_ns");
  }
  out.end_object();
}

void write_scenario_member(JsonWriter& out, const FuzzReport& report, size_t i) {
  const CampaignScenario& scenario = report.scenarios[i];
  const ScenarioOutcome& outcome = report.outcome.scenarios[i];
  out.begin_object();
  out.field("name", scenario.scenario.name);
  out.field("path", scenario.path);
  out.field("protocol", scenario.scenario.protocol);
  if (scenario.role == ScenarioRole::mutant_scenario) out.field("mutant_scenario", true);
  if (scenario.has_options) out.field("changed_by_options", true);
  write_old_rules(out, scenario.scenario);
  out.field("runs", outcome.runs);
  out.field("failures", static_cast<uint64_t>(outcome.failures.size()));
  out.field("as_expected", outcome.as_expected);
  if (outcome.span > outcome.runs) out.field("skipped_seeds", outcome.span - outcome.runs);
  write_unfinished(out, outcome.unfinished_seeds);
  if (const auto seeds = unsaved_seeds(outcome); !seeds.empty()) out.field("unsaved_seeds", seeds);
  out.field("unreached", outcome.unreached);
  out.field("reach_missed", outcome.reach_missed);
  const auto unchecked = switched_off_properties(scenario.scenario, report.registry);
  if (!unchecked.empty()) out.field("unchecked", unchecked);
  write_evidence_members(out, outcome.evidence);
  write_story(out, outcome.evidence.story);
  out.field("faults_without_effect", outcome.evidence.faults_without_effect());
  out.end_object();
}

}  // namespace

void write_size(JsonWriter& out, std::string_view key, const std::optional<StoryCounts>& counts,
                std::optional<uint64_t> steps) {
  out.key(key);
  if (!counts) return out.null();
  out.begin_object();
  out.field("events", counts->events);
  out.field("faults", counts->faults);
  out.field("operations", counts->operations);
  out.field("nodes", counts->nodes);
  if (steps) out.field("steps", *steps);
  out.end_object();
}

std::vector<const SavedFailure*> primary_failures(const FuzzReport& report) {
  std::vector<const SavedFailure*> out;
  for (const SavedFailure& saved : report.failures) {
    if (primary_of(report, saved) == nullptr) out.push_back(&saved);
  }
  std::stable_sort(out.begin(), out.end(), [](const SavedFailure* a, const SavedFailure* b) {
    return std::pair(a->failure.expected, a->failure.is_undecided()) <
           std::pair(b->failure.expected, b->failure.is_undecided());
  });
  return out;
}

Document fuzz_document(const FuzzReport& report) {
  Blocks out = unexpected_scenario_rows(report.outcome);
  const std::vector<const SavedFailure*> failures = primary_failures(report);
  for (const SavedFailure* saved : failures)
    out += (out.empty() ? Blocks() : Gap{}) + failure_blocks(report, *saved);
  if (report.only_run) {
    if (failures.empty()) out += *report.only_run;
    return {report.conclusion, out + nondeterminism_rows(report.outcome.scenarios.front())};
  }
  if (report.scenarios.size() == 1 && failures.size() == 1 && !failures[0]->steps.empty() &&
      !failures[0]->failure.expected && report.conclusion.status() == api::Status::failed &&
      report.outcome.resumed_runs == 0 && report.outcome.scenarios[0].nondeterministic.empty()) {
    return {report.conclusion, out + old_rules_row(report.scenarios[0].scenario) +
                                   unfinished_row(report.outcome.scenarios[0].unfinished_seeds)};
  }
  const std::vector<SystemRange> systems = system_ranges(report.scenarios);
  for (const SystemRange& system : systems) {
    const size_t i = system.first;
    out += Gap{} + Section{} +
           (system.size() > 1 ? system_rows(report, system) : scenario_rows(report, i)) +
           coverage_hint_row(report.outcome.scenarios[i]);
    for (const VerdictReason& reason : report.outcome.scenarios[i].objections) {
      if (reason.rule != VerdictRule::expectation) continue;
      out += row("hint", "Try more runs, or add the faults that the bug needs.") +
             older_rules_text(report.scenarios[i].scenario);
    }
  }
  out += (systems.size() > 1 ? Gap{} : Blocks()) + totals_rows(report);
  // A long report repeats its result at the end, where a terminal leaves it in view.
  if (systems.size() > 1 || failures.size() > 1) out = VerdictLine{} + out + Gap{} + VerdictLine{};
  return {report.conclusion, out};
}

void write_members(JsonWriter& out, const FuzzReport& report) {
  const CampaignOutcome& outcome = report.outcome;
  const ScenarioOutcome totals = totals_of(outcome);
  const uint64_t last = report.options.first_seed + std::max<uint64_t>(totals.span, 1) - 1;
  out.field("runs", totals.runs);
  out.field("first_seed", std::to_string(report.options.first_seed));
  out.field("last_seed", std::to_string(last));
  out.key("failures");
  out.begin_array();
  for (const SavedFailure& saved : report.failures) write_failure(out, saved, report);
  out.end_array();
  out.field("runs_per_second", per_second(totals.runs - outcome.resumed_runs, outcome.wall_ms));
  out.field("events", totals.events);
  write_probes(out, totals.probes, report.conclusion.evidence);
  out.key("nondeterministic");
  out.begin_array();
  for (const auto& [seed, what] : totals.nondeterministic) out.string(std::to_string(seed));
  out.end_array();
  out.field("strategy", report.options.strategy);
  out.key("scenarios");
  out.begin_array();
  for (size_t i = 0; i < report.scenarios.size(); ++i) write_scenario_member(out, report, i);
  out.end_array();

  write_evidence_members(out, report.conclusion.evidence);
  write_type_counts(out, report.conclusion.evidence);
  write_single_runs(out, outcome);
  out.field("verified", totals.verified);
  out.field("interrupted", outcome.interrupted);
  out.field("wall_ms", outcome.wall_ms);
  if (outcome.resumed_runs > 0) out.field("resumed_runs", outcome.resumed_runs);
  if (report.runs_earlier_build) out.field("earlier_build", true);
}

}  // namespace ordain::cli
