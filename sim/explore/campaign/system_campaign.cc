#include "sim/explore/campaign/system_campaign.h"

#include <algorithm>
#include <set>
#include <span>

#include "sim/base/quirks/campaigns.h"
#include "sim/base/text.h"
#include "sim/explore/campaign/fault_account.h"
#include "sim/explore/campaign/storms.h"
#include "sim/explore/campaign/tally.h"
#include "sim/explore/campaign/test_groups.h"
#include "sim/run/export/event_text.h"

namespace ordain {
namespace {

void settle_system(std::span<ScenarioOutcome> outcomes) {
  const bool is_violated = std::any_of(outcomes.begin(), outcomes.end(), has_violation);
  std::set<std::pair<Verdict, uint64_t>> known;
  for (ScenarioOutcome& each : outcomes) {
    for (DistinctFailure& failure : each.failures) {
      failure.is_duplicate =
          !known.emplace(failure.first.verdict, failure.violation.fingerprint).second;
    }
    const bool is_cut_short = &each != outcomes.data() && each.runs < kRunsToReach;
    if (each.objections.empty() || (!is_violated && !is_cut_short)) continue;
    each.objections.clear();
    each.reach_missed = false;
    each.as_expected = each.failures.empty();
  }
}

// A property needs its input in only one of a campaign's scenarios.
void share_inputs(const std::vector<CampaignScenario>& scenarios, CampaignOutcome& outcome) {
  detail::Findings all;
  for (const ScenarioOutcome& each : outcome.scenarios) all.add(each.evidence.findings);
  for (size_t i = 0; i < scenarios.size(); ++i) {
    ScenarioOutcome& each = outcome.scenarios[i];
    const auto found =
        std::find_if(each.objections.begin(), each.objections.end(),
                     [](const auto& reason) { return reason.rule == VerdictRule::property_input; });
    if (found == each.objections.end()) continue;
    std::map<std::string, uint64_t> inputs = each.evidence.findings.inputs;
    for (auto& [lack, runs] : inputs) runs = all.inputs[lack];
    found->text = detail::missing_inputs_text(inputs, scenarios[i].scenario.nodes.subject());
    if (!found->text.empty()) continue;
    each.objections.erase(found);
    each.as_expected = each.objections.empty();
  }
}

// It is enough that a named kind of fault acts in one of the command's scenarios.
void share_named_kinds(std::vector<ScenarioOutcome>& outcomes) {
  Evidence all;
  for (const ScenarioOutcome& each : outcomes) all.add(each.evidence);
  if (!idle_named_kinds(all).empty()) return;
  for (ScenarioOutcome& each : outcomes) {
    const auto is_met = [idle = idle_named_kinds(each.evidence)](const VerdictReason& reason) {
      return reason.rule == VerdictRule::faults && reason.text == idle;
    };
    if (std::erase_if(each.objections, is_met) > 0) each.as_expected = each.objections.empty();
  }
}

void note_storms(std::span<ScenarioOutcome> outcomes) {
  uint64_t storms = 0;
  ScenarioOutcome* last = nullptr;
  for (ScenarioOutcome& each : outcomes) {
    storms += storms_in(each);
    if (storms_in(each) > 0) last = &each;
  }
  if (last == nullptr || storms < kMostStorms) return;
  last->objections.push_back(
      {VerdictRule::limits, "the campaign stopped after " + count(storms, "message storm")});
}

}  // namespace

SystemRange system_range(const std::vector<CampaignScenario>& scenarios, size_t member) {
  SystemRange out{member, member + 1};
  while (out.first > 0 && scenarios[out.first].role != ScenarioRole::main) --out.first;
  while (out.end < scenarios.size() && scenarios[out.end].role != ScenarioRole::main) ++out.end;
  return out;
}

std::vector<SystemRange> system_ranges(const std::vector<CampaignScenario>& scenarios) {
  std::vector<SystemRange> out;
  for (size_t i = 0; i < scenarios.size(); i = out.back().end)
    out.push_back(system_range(scenarios, i));
  return out;
}

// Three tenths of the default 1,000 runs are enough to require a swarm's probes.
uint64_t runs_of_role(ScenarioRole role, uint64_t main_runs) {
  return role == ScenarioRole::further_swarm ? (main_runs * 3 + 9) / 10 : main_runs;
}

bool ends_system(const ScenarioOutcome& outcome, const CampaignOptions& options) {
  const auto is_too_slow = [](const DistinctFailure& failure) {
    return is_unfinished(failure.first) &&
           !EngineRules::of_engine(failure.first.engine).has(quirk::unrecognised_livelocks);
  };
  const auto is_final = [&](const DistinctFailure& failure) {
    return !failure.is_undecided() && !is_incidental(failure, outcome);
  };
  return std::any_of(outcome.failures.begin(), outcome.failures.end(), is_final) ||
         (options.until_failure &&
          std::any_of(outcome.failures.begin(), outcome.failures.end(), is_too_slow));
}

void settle_systems(const std::vector<CampaignScenario>& scenarios, CampaignOutcome& outcome) {
  share_inputs(scenarios, outcome);
  share_named_kinds(outcome.scenarios);
  for (const SystemRange& range : system_ranges(scenarios)) {
    const auto outcomes = std::span(outcome.scenarios).subspan(range.first, range.size());
    if (range.size() > 1) settle_system(outcomes);
    note_storms(outcomes);
  }
  for (ScenarioOutcome& each : outcome.scenarios) rank_command_failures(each);
}

void object_to_pass(ScenarioOutcome& outcome, const VerdictReason& reason) {
  if (!outcome.failures.empty() && !outcome.as_expected) return;
  outcome.objections.insert(outcome.objections.begin(), reason);
  outcome.as_expected = false;
}

void drop_unused_scenarios(std::vector<CampaignScenario>& scenarios, CampaignOutcome& outcome) {
  for (const SystemRange& system : system_ranges(scenarios)) {
    std::vector<std::string> unused;
    bool has_ended = outcome.interrupted;
    for (size_t i = system.first; i < system.end; ++i) {
      has_ended |= !outcome.scenarios[i].failures.empty();
      if (scenarios[i].role == ScenarioRole::further_swarm && outcome.scenarios[i].runs == 0)
        unused.push_back(scenarios[i].scenario.name);
    }
    if (has_ended || unused.empty()) continue;
    object_to_pass(outcome.scenarios[system.first],
                   {VerdictRule::limits, "the time ended before any run of " + join(unused, ", ") +
                                             "; raise --time, or name one swarm"});
  }
  std::vector<CampaignScenario> used;
  std::vector<ScenarioOutcome> outcomes;
  for (size_t i = 0; i < scenarios.size(); ++i) {
    ScenarioOutcome& each = outcome.scenarios[i];
    if (i == 0 || scenarios[i].role == ScenarioRole::main || each.runs > 0) {
      used.push_back(std::move(scenarios[i]));
      outcomes.push_back(std::move(each));
      continue;
    }
    auto& seeds = outcomes.back().unfinished_seeds;  // a token identifies its swarm
    seeds.insert(seeds.end(), each.unfinished_seeds.begin(), each.unfinished_seeds.end());
  }
  scenarios = std::move(used);
  outcome.scenarios = std::move(outcomes);
}

}  // namespace ordain
