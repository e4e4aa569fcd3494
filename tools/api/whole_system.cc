#include "tools/api/whole_system.h"

#include <algorithm>

#include "sim/base/quirks/campaigns.h"
#include "sim/explore/campaign/conclude.h"
#include "sim/explore/campaign/execute.h"
#include "sim/explore/campaign/lost_run.h"
#include "sim/explore/campaign/worker_runs.h"
#include "sim/scenario/prepare_groups.h"
#include "sim/scenario/prepared_run.h"
#include "sim/scenario/systems.h"
#include "tools/api/loading/scenario_names.h"
#include "tools/api/loading/system_folder.h"
#include "tools/api/requests.h"
#include "tools/files/command_line.h"
#include "tools/files/warnings.h"

namespace ordain::api {
namespace {

RunSummary unanswered_run(const Scenario& scenario, const WorkResult& result) {
  if (!result.was_advancing) return lost_run(0, scenario.seed, result);
  RunSummary out;
  out.verdict = Verdict::undecided;
  out.undecided = "the run kept advancing, but " + result.answer;
  return out;
}

std::string missing_folder_text(const Protocol& protocol) {
  return "no folder \"scenarios\" has a swarm.json for " + protocol.name;
}

std::vector<std::string> single_scenarios_of(const Registry& registry,
                                             const std::vector<CampaignScenario>& campaign) {
  std::vector<std::string> out;
  for (const CampaignScenario& main : campaign) {
    if (!main.detail.is_whole_system) continue;
    const Protocol& protocol = *registry.find(main.scenario.protocol);
    if (protocol.uses_project_scenarios && project_swarms(protocol).empty())  // only in `merge`
      report_warning(missing_folder_text(protocol) + ", so the project's scenarios do not run");
    const std::vector<std::string> names = single_scenarios(protocol, registry);
    out.insert(out.end(), names.begin(), names.end());
  }
  return out;
}

}  // namespace

bool names_whole_system(const Registry& registry, const std::string& word,
                        const ScenarioRequest& request) {
  const Protocol* protocol = registry.find(protocol_called(registry, word));
  if (protocol == nullptr || !may_be_scenario_name(word) || !request.settings.empty() ||
      !request.mutants.empty() || !request.faults.empty() ||
      request.saved_rules.has(quirk::no_swarm_variants))
    return false;
  const size_t files = find_named_scenario(registry, word).files.size();
  if (const BundledSystem* system = bundled_system(*protocol))
    return files == declared_swarms(*system).size();
  if (files > 0 || !protocol->uses_project_scenarios) return true;
  report_warning(missing_folder_text(*protocol) + ", so the campaign uses the default swarm");
  return false;
}

std::vector<ordain::detail::SingleRun> run_single_scenarios(
    const Registry& registry, const std::vector<CampaignScenario>& campaign, WorkerLimits limits,
    const Control& control) {
  const std::vector<std::string> names = single_scenarios_of(registry, campaign);
  if (names.empty()) return {};
  std::vector<Scenario> scenarios;
  scenarios.reserve(names.size());
  for (const std::string& name : names)
    prepare_groups(scenarios.emplace_back(load_request(registry, name, {})), registry);
  // `run` has no limits, so a tight one for the swarms must not fail a scenario.
  limits.time = std::max(limits.time, WorkerLimits{}.time);
  limits.memory = std::max(limits.memory, WorkerLimits{}.memory);
  WorkerRuns how{limits};
  how.lost = [&](uint64_t i, const WorkResult& end) { return unanswered_run(scenarios[i], end); };
  RunSeries series{.count = names.size(), .place = in_workers(std::move(how))};
  series.make = [&](uint64_t i) {
    const PreparedRun prepared = prepare_run(scenarios[i], registry, scenarios[i].seed);
    return SeriesRun{execute(prepared.scenario, prepared.spec).summary};
  };
  std::vector<ordain::detail::SingleRun> out;
  // The progress line names the scenario, because a handler may loop until the limit.
  const auto report_progress = [&] {
    control.report({"scenarios", out.size(), names.size(),
                    out.size() < names.size() ? names[out.size()] : ""});
  };
  series.on_run = [&](uint64_t i, const SeriesRun& made) {
    out.push_back({names[i], suggested_command(registry, "run", names[i]).text(),
                   conclude(scenarios[i], made.summary)});
    report_progress();
  };
  series.stop = [&] { return control.stopped(); };
  Tally all{Scenario{}};
  report_progress();
  repeat(series, all);
  return out;
}

}  // namespace ordain::api
