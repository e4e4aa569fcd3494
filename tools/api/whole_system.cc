#include "tools/api/whole_system.h"

#include <algorithm>
#include <filesystem>

#include "sim/explore/campaign/conclude.h"
#include "sim/explore/campaign/execute.h"
#include "sim/explore/campaign/lost_run.h"
#include "sim/explore/campaign/worker_runs.h"
#include "sim/scenario/prepare_groups.h"
#include "sim/scenario/prepared_run.h"
#include "sim/scenario/systems.h"
#include "tools/api/loading/system_folder.h"
#include "tools/api/requests.h"
#include "tools/files/command_line.h"
#include "tools/files/scenario_files.h"

namespace ordain::api {
namespace {

RunSummary unanswered_run(const Scenario& scenario, const WorkResult& result) {
  if (!result.was_advancing) return lost_run(0, scenario.seed, result);
  RunSummary out;
  out.verdict = Verdict::undecided;
  out.undecided = "the run kept advancing, but " + result.answer;
  return out;
}

// Returns null unless the scenario is the main one of a whole system.
const Protocol* whole_system_of(const CampaignScenario& main, const Registry& registry) {
  return main.is_whole_system ? registry.find(protocol_called(registry, main.path)) : nullptr;
}

std::vector<std::string> single_scenarios_of(const Registry& registry,
                                             const std::vector<CampaignScenario>& campaign) {
  std::vector<std::string> out;
  for (const CampaignScenario& main : campaign) {
    const Protocol* protocol = whole_system_of(main, registry);
    if (protocol == nullptr) continue;
    const std::vector<std::string> names = single_scenarios(*protocol, registry);
    out.insert(out.end(), names.begin(), names.end());
  }
  return out;
}

// Returns "" if nothing is missing.
std::string missing_part(const Protocol& protocol) {
  const BundledSystem* system = bundled_system(protocol.name);
  if (system == nullptr) {
    const bool is_missing = protocol.uses_project_scenarios && project_swarms(protocol).empty();
    return is_missing ? "no folder \"scenarios\" has a swarm.json for " + protocol.name : "";
  }
  const std::filesystem::path folder = bundled_folder();
  if (folder.empty()) return "this program cannot find the bundled scenarios";
  for (const std::string& name : declared_swarms(*system)) {
    const std::filesystem::path file = folder / (name + ".json");
    std::error_code none;
    if (!std::filesystem::exists(file, none)) return "the swarm " + file.string() + " is missing";
  }
  return "";
}

}  // namespace

void require_system_files(const Registry& registry, const std::vector<CampaignScenario>& campaign) {
  for (const CampaignScenario& main : campaign) {
    const Protocol* protocol = whole_system_of(main, registry);
    const std::string missing = protocol != nullptr ? missing_part(*protocol) : "";
    if (missing.empty()) continue;
    throw InputError(main.path,
                     Problem{"", missing, "a system's name means all of its swarms and scenarios",
                             "run this command beside the complete folder \"scenarios\", or give "
                             "`fuzz` the file of one swarm"});
  }
}

std::vector<ordain::detail::SingleRun> run_single_scenarios(
    const Registry& registry, const std::vector<CampaignScenario>& campaign, WorkerLimits limits,
    const Control& control) {
  const std::vector<std::string> names = single_scenarios_of(registry, campaign);
  if (names.empty()) return {};
  std::vector<Scenario> scenarios;
  scenarios.reserve(names.size());
  for (const std::string& name : names)
    prepare_groups(scenarios.emplace_back(load_request(registry, name, {}, {}, control.warn)),
                   registry);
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
