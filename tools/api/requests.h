// The forms of load() and fuzz() that take a whole request, and a request's command line.
#pragma once

#include <string>
#include <vector>

#include "sim/explore/campaign/campaign.h"
#include "sim/scenario/request/request.h"
#include "tools/files/warnings.h"

namespace ordain::api {

struct FuzzOptions;
struct FuzzOutcome;

// `inputs` are the values of --input. A trial or a repeated load needs no `warn`.
Scenario load_request(const Registry& registry, const std::string& path,
                      const ScenarioRequest& request, const std::vector<std::string>& inputs = {},
                      const Warn& warn = ignore_warning);

struct LoadedCampaign {
  std::vector<CampaignScenario> scenarios;
  bool has_random_seed = false;  // if so, a saved campaign keeps its first seed
  // Each loads the scenarios again, as an earlier release would have read the command.
  std::vector<std::function<std::vector<CampaignScenario>()>> older_readings{};
  std::function<void()> after_search{};  // before the failures are repeated; it may be null
  // Called before the swarms begin, for each scenario of a system that has not passed.
  std::function<void(const ordain::detail::SingleRun&)> on_unexpected{};
};

// Returns the request with a setting that selects these rules.
ScenarioRequest with_rules(ScenarioRequest request, EngineRules rules);

// The result refers to the registry. What today's rules refuse still loads if `options` name an
// earlier engine's file of this campaign.
LoadedCampaign load_campaign(const Registry& registry, const std::vector<std::string>& paths,
                             const ScenarioRequest& request, const std::vector<std::string>& inputs,
                             const CampaignOptions& options, const Warn& warn);
FuzzOutcome fuzz_loaded(const Registry& registry, LoadedCampaign loaded, FuzzOptions options);

// Returns the options that repeat the request.
ArgumentList request_arguments(const ScenarioRequest& request,
                               const std::vector<std::string>& inputs = {});

}  // namespace ordain::api
