#include "tools/cli/explore_report.h"

#include <algorithm>

#include "protocols/builtin.h"
#include "sim/base/text.h"
#include "sim/explore/counterexample/record_steps.h"
#include "sim/scenario/codec.h"
#include "tools/api/explore_verdict.h"
#include "tools/api/loading/scenario_names.h"
#include "tools/cli/reports/failure_report.h"
#include "tools/cli/reports/json_report.h"
#include "tools/cli/run_report.h"

namespace ordain::cli {
namespace {

std::string bound_text(Bound bound) { return bound.any() ? "any" : std::to_string(bound.most); }

std::string bounds_text(const Scenario& scenario) {
  const ExploreSpec& spec = scenario.explore;
  std::string out = "timeouts " + bound_text(spec.timeouts);
  for (const auto& [name, bound] : spec.timers.by_name) {
    out += ", timer " + name + " " + bound_text(bound);
  }
  out += ", crashes " + bound_text(spec.crashes) + ", restarts " + bound_text(spec.restarts) +
         ", drops " + bound_text(spec.drops) + ", duplications " + bound_text(spec.duplications) +
         ", depth " + bound_text(spec.depth);
  const uint64_t operations = spec.operations.value_or(scenario.group().plan.operations);
  if (scenario.group().plan.clients > 0) out += ", operations " + std::to_string(operations);
  if (spec.picks > 1) out += ", random choices of up to " + count(spec.picks, "value");
  if (spec.symmetry) out += "; symmetry reduction";
  return out;
}

std::string completeness(const ExploreResult& result) {
  switch (result.cut) {
    case CutBy::none:
      return result.complete()
                 ? "complete: every schedule within the bounds was explored"
                 : "not complete: every schedule was explored, but not all were checked";
    case CutBy::violation:
      return result.violations.empty() ? "not complete: stopped at a path that a timed run refutes"
                                       : "not complete: stopped at the first violation";
    case CutBy::depth:
      return "not complete: paths beyond the depth bound were not explored";
    case CutBy::max_states:
      return "not complete: stopped at the state limit (--max-states)";
    case CutBy::interrupted:
      return "not complete: interrupted";
    case CutBy::memory:
      return "not complete: stopped at a limit on size or memory";
  }
  return "";
}

Conclusion conclusion_of(const ExploreReport& report) {
  return api::conclude_search(report.scenario, report.result, report.violations);
}

Blocks reproduce_text(const ToldViolation& told) {
  if (told.repro.empty()) return row("no repro", told.no_repro);
  const CommandLine replay = CommandLine{"replay"}.with("", as_path(told.repro));
  return reproduce_row(replay.text()) + debug_row(replay, told.timed_steps);
}

Blocks violation_text(const ToldViolation& told) {
  const NumberedSteps& steps = told.timed_steps;
  const Blocks out = violated_rows(told.violation, fmt::format("at depth {}", told.steps), steps);
  const char* remark = told.timed_run && is_shrunk(*told.timed_run) ? "shrunk" : "";
  if (!steps.empty()) return out + set_apart(StepList{steps, remark});
  Blocks story = Paragraph{told.story.empty() ? "" : "Counterexample:"};
  for (const StoryLine& line : told.story)
    story += row(line.fact ? "" : fmt::format("{:>9}", line.step), line.text);
  return out + Gap{} + story + Gap{};
}

std::vector<std::string> unreached_probes(const ExploreResult& result) {
  std::vector<std::string> names;
  for (const auto& [name, was_hit] : result.probes) {
    if (!was_hit) names.push_back(name);
  }
  return names;
}

std::vector<MutantEntry> explored_mutants(const Scenario& scenario) {
  const std::vector<std::string>& names = scenario.group().plan.mutants;
  if (names.empty()) return {};
  std::vector<MutantEntry> out = builtin_registry().find(scenario.group().protocol)->mutants;
  std::erase_if(out, [&](const MutantEntry& mutant) {
    return std::count(names.begin(), names.end(), mutant.name) == 0;
  });
  return out;
}

std::string unchecked_text(const ExploreReport& report) {
  const ExploreResult& result = report.result;
  std::vector<std::string> parts;
  if (!result.unchecked.empty()) parts.push_back(join(result.unchecked, ", "));
  parts.emplace_back("what properties check only at the end of a run");
  if (result.has_own_messages)
    parts.emplace_back("a crash or other event before a node receives its message to itself");
  const ScenarioGroup& group = report.scenario.group();
  const Protocol* protocol = builtin_registry().find(group.protocol);
  if (protocol != nullptr && protocol->tolerated_byzantine(group.plan) > 0)
    parts.emplace_back("Byzantine servers, which `fuzz` injects");
  return join(parts, "; ");
}

Blocks raised_rows(const ExploreReport& report) {
  if (!report.raised) return {};
  std::string text = "no bound was given, so timeouts were raised from 0";
  if (const auto& more = report.raised->unfinished_timeouts)
    text += fmt::format("; the budget ended before a whole search with --timeouts {}", *more);
  if (report.result.cut == CutBy::interrupted && report.scenario.explore.timeouts.most > 0)
    text += "; the searches with fewer timeouts were complete, and found no violation";
  return row("", text) + command_row("repeat", report.repeat);
}

// Rounds down to one digit, so that the chance is not understated.
std::string odds_text(uint64_t odds) {
  uint32_t zeros = 0;
  for (; odds >= 10; odds /= 10) ++zeros;
  return fmt::format("{}e{}", odds, zeros);
}

void write_raised_bounds(JsonWriter& out, const ExploreReport& report) {
  const ExploreSpec& bounds = report.scenario.explore;
  out.key("raised_bounds");
  out.begin_object();
  out.field("timeouts", bounds.timeouts.most);
  if (!bounds.depth.any()) out.field("depth", bounds.depth.most);
  if (const auto& more = report.raised->unfinished_timeouts)
    out.field("unfinished_timeouts", *more);
  out.field("repeat", report.repeat);
  out.end_object();
}

Blocks scope_rows(const ExploreReport& report) {
  const ExploreResult& result = report.result;
  Blocks out = row("bounds", bounds_text(report.scenario)) + raised_rows(report) +
               row("unchecked", unchecked_text(report)) +
               row("hashes", "the chance that a collision has hidden a state is at most 1 in " +
                                 odds_text(result.collision_odds));
  if (result.input && !result.input->invoked.empty() && report.violations.empty()) {
    out += row("operations", "{} invoked, of which {} succeeded on some path",
               result.input->invoked.size(), result.input->ok.size());
  }
  if (!result.by_history.empty()) {
    out += row("note",
               "these are identified by their whole history, so equal states are not merged: " +
                   join(result.by_history, ", "));
  }

  const std::vector<std::string> missed = unreached_probes(result);

  // That something cannot be is a finding; that it was not seen says little.
  if (!missed.empty()) {
    out +=
        row("coverage", result.complete() ? "unreachable within the bounds: " + join(missed, ", ")
                                          : "not reached: " + some_of(missed));
  }
  return out;
}

void write_violations(JsonWriter& out, const ExploreReport& report, const Names& names) {
  write_objects(out, "violations", report.violations, [&](const ToldViolation& told) {
    write_members(out, told.violation, names);
    out.field("depth", told.steps);
    write_text_or_null(out, "repro", told.repro);
    if (told.repro.empty()) out.field("no_repro", told.no_repro);
    out.key("story");
    out.begin_array();
    for (const StoryLine& line : told.story) out.string(line.text);
    out.end_array();
  });
}

}  // namespace

std::string ExploreReport::undecided() const {
  for (const VerdictReason& reason : conclusion_of(*this).reasons) {
    if (reason.rule == VerdictRule::input) return reason.text;
  }
  return api::why_undecided(scenario, result);
}

uint64_t ExploreReport::states_per_second() const {
  return result.states * 1000 / static_cast<uint64_t>(std::max<int64_t>(1, wall_ms));
}

uint64_t ExploreReport::bytes_per_state() const {
  return result.states == 0 ? 0 : result.bytes / result.states;
}

ArgumentList raised_options(const ExploreSpec& bounds) {
  ArgumentList out{{"--timeouts", bound_text(bounds.timeouts)}};
  if (!bounds.depth.any()) out.push_back({"--depth", bound_text(bounds.depth)});
  return out;
}

void write_members(JsonWriter& out, const ExploreReport& report, const Names& names) {
  const ExploreResult& result = report.result;
  out.field("scenario", report.scenario.name);
  out.field("protocol", report.scenario.protocol);
  out.field("states", result.states);
  out.field("transitions", result.transitions);
  out.field("depth", result.depth);
  out.field("complete", result.complete());
  out.field("cut_by", result.cut);
  out.field("reduction", Reduction::idle_deliveries);
  out.field("collision_odds", result.collision_odds);
  if (report.raised) write_raised_bounds(out, report);
  const Conclusion conclusion = conclusion_of(report);
  out.field("expected", conclusion.passed());

  if (!report.undecided().empty()) out.field("undecided", report.undecided());
  write_violations(out, report, names);
  if (const Evidence& sum = conclusion.evidence; sum.invoked > 0) {
    out.counts("operations", {{"invoked", sum.invoked}, {"ok", sum.ok}});
  }
  out.field("unchecked", result.unchecked);
  out.field("own_messages_in_one_step", result.has_own_messages);
  out.field("probes", result.probes);
  out.field("by_history", result.by_history);
  out.field("local_states", result.local_states);
  out.field("message_kinds", result.message_kinds);
  out.field("ledgers", result.ledgers);
  out.field("bytes_per_state", report.bytes_per_state());
  out.field("states_per_second", report.states_per_second());
  out.field("wall_ms", report.wall_ms);
}

Document explore_document(const ExploreReport& report) {
  const ExploreResult& result = report.result;
  Document out{conclusion_of(report)};
  out.brief = fmt::format("{}: {}; {}, {}", report.scenario.name, out.conclusion.summary,
                          count(result.states, "state"), completeness(result));
  Blocks reproduce;
  for (const ToldViolation& told : report.violations) {
    out.brief += fmt::format("; {}: {}", told.violation.property, told.violation.reason);
    out.blocks += violation_text(told);
    reproduce += reproduce_text(told);
  }
  if (!report.violations.empty()) out.blocks += row("undecided", report.undecided());
  out.blocks += row("explored", "{}, {}, depth {}", count(result.states, "distinct state"),
                    count(result.transitions, "transition"), result.depth) +
                row("", completeness(result));
  if (result.cut != CutBy::violation || reproduce.empty()) out.blocks += scope_rows(report);
  out.blocks += reproduce;
  return out;
}

Blocks missed_mutants_rows(const ExploreReport& report) {
  const Scenario& scenario = report.scenario;
  ArgumentList options;
  for (const MutantEntry& mutant : explored_mutants(scenario))
    options.push_back({"--mutant", mutant.name});
  if (options.empty() || !report.violations.empty()) return {};
  const std::string story = scenario.protocol + "/short_story";
  Blocks out;
  if (find_named_scenario(builtin_registry(), story).found())
    out = command_row("next", CommandLine{"explore", {{"", story}}}.with_all(options).text());
  return out + command_row(out.empty() ? "next" : "",
                           CommandLine{"fuzz", {{"", scenario.protocol}}}.with_all(options).text());
}

std::string remedy_for_mutants(const ExploreReport& report) {
  const std::vector<std::string>& unchecked = report.result.unchecked;
  for (const MutantEntry& mutant : explored_mutants(report.scenario)) {
    if (std::count(unchecked.begin(), unchecked.end(), mutant.violates) > 0)
      return "a story or `fuzz`, because this search does not check " + mutant.violates;
  }
  return "wider bounds, such as more --crashes, or `fuzz`";
}

}  // namespace ordain::cli
