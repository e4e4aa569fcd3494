#include "tools/cli/reports/system_report.h"

#include <algorithm>
#include <set>

#include "sim/base/json_writer.h"
#include "sim/explore/campaign/system_campaign.h"
#include "sim/run/export/event_text.h"
#include "sim/scenario/swarm/drawn_story.h"
#include "tools/cli/reports/json_report.h"

namespace ordain::cli {

using ordain::detail::SingleRun;

Blocks unexpected_scenario_rows(const CampaignOutcome& outcome) {
  Blocks out;
  for (const auto& [name, command, conclusion] : outcome.single_runs) {
    if (conclusion.passed()) continue;
    const char* label = conclusion.status() == api::Status::undecided ? "undecided" : "failed";
    out += row(label, name + ": " + conclusion.summary);
    const VerdictReason* first = conclusion.first_of_a_run();
    if (first != nullptr && !first->property.empty()) out += row("", first->text);
    out += reproduce_row(command);
  }
  return out;
}

Blocks single_runs_row(const CampaignOutcome& outcome) {
  const std::vector<SingleRun>& runs = outcome.single_runs;
  if (runs.empty()) return {};
  const auto passed = std::count_if(runs.begin(), runs.end(),
                                    [](const SingleRun& run) { return run.conclusion.passed(); });
  return row("scenarios", "{} of {} passed as written, in one run each", passed, runs.size());
}

void write_single_runs(JsonWriter& out, const CampaignOutcome& outcome) {
  if (outcome.single_runs.empty()) return;
  write_objects(out, "single_runs", outcome.single_runs, [&](const SingleRun& run) {
    out.field("scenario", run.name);
    out.field("status", run.conclusion.status());
    out.field("reproduce", run.command);
  });
}

Blocks coverage_hint_row(const ScenarioOutcome& main) {
  const auto is_gap = [](const VerdictReason& reason) { return reason.rule == VerdictRule::reach; };
  if (main.reach_missed || std::none_of(main.objections.begin(), main.objections.end(), is_gap))
    return {};
  return row("hint",
             "The code that causes it may have stopped working. If it has not, add a swarm "
             "in which it occurs, or list it in the protocol's coverage_exceptions.");
}

Blocks one_size_row(const std::vector<CampaignScenario>& scenarios, const CampaignOutcome& outcome,
                    size_t main) {
  const std::string& advice = scenarios[main].size_advice;
  std::set<uint64_t> sizes, with_stories;  // drawn stories have no faults, and their own cluster
  uint64_t runs = 0;
  for (size_t i = main; i < system_range(scenarios, main).end; ++i) {
    const ScenarioOutcome& each = outcome.scenarios[i];
    if (!each.failures.empty()) return {};
    runs += each.runs;
    for (const auto& [servers, times] : each.evidence.cluster_sizes) {
      with_stories.insert(servers);
      if (!draws_story(scenarios[i].scenario.tree)) sizes.insert(servers);
    }
  }
  if (advice.empty() || sizes.size() != 1 || runs < kRunsToReach) return {};
  const std::string which = sizes == with_stories ? "every run" : "every run but the drawn stories";
  return row("sizes", which + " had " + count(*sizes.begin(), "server") + advice);
}

}  // namespace ordain::cli
