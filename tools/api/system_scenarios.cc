#include "tools/api/system_scenarios.h"

#include <algorithm>
#include <filesystem>
#include <set>

#include "sim/base/strings.h"
#include "sim/explore/campaign/seed_token.h"
#include "sim/scenario/default_ranges.h"
#include "sim/scenario/prepare_groups.h"
#include "sim/scenario/setting_names.h"
#include "sim/scenario/swarm_ranges.h"
#include "tools/api/requests.h"
#include "tools/files/given_inputs.h"
#include "tools/files/path_claims.h"
#include "tools/files/scenario_candidates.h"
#include "tools/files/scenario_names.h"

namespace ordain::api {
namespace {

enum class RequestedChange : uint8_t { none, settings, scenario };

// Mutants are no change. A request that chooses the faults or the data describes a single scenario.
RequestedChange requested_change(const ScenarioRequest& request, const Scenario& main,
                                 const Registry& registry) {
  if (!request.faults.empty()) return RequestedChange::scenario;
  RequestedChange out = RequestedChange::none;
  for (const TreeSetting& setting : resolve_setting_names(request.settings, main.tree, registry)) {
    for (const char* key :
         {"swarm", "faults", "events", "overrides", "name", "protocol", "inputs"}) {
      if (setting.is_within(key)) return RequestedChange::scenario;
    }
    if (setting.value.value_or("").starts_with('@')) return RequestedChange::scenario;
    if (!setting.is_within("mutants") && !setting.is_within("reach"))
      out = RequestedChange::settings;
  }
  return out;
}

// A range may enable such a property in only some runs.
bool may_have_timing_demands(const Scenario& swarm, const Registry& registry) {
  const auto has_demands = [&](const Scenario& one) {
    return default_swarm::has_timing_demands(one, registry);
  };
  const std::vector<Scenario> samples = sample_ranges(swarm, registry);
  return has_demands(swarm) || std::any_of(samples.begin(), samples.end(), has_demands);
}

}  // namespace

std::vector<CampaignScenario> further_scenarios(const Registry& registry, const std::string& word,
                                                const ScenarioRequest& request,
                                                const Scenario& main,
                                                std::vector<std::string>* unfit) {
  const std::vector<std::string> files = find_named_scenario(registry, word).files;
  if (!is_listed(main.source, files) || main.expect.verdict != Verdict::pass) return {};
  const RequestedChange change = requested_change(request, main, registry);
  if (change == RequestedChange::scenario) return {};
  ScenarioRequest adapted = request;
  if (!request.settings.empty())  // the probes may need the swarm's own values
    adapted.settings.push_back({"/reach", "[]"});
  std::vector<CampaignScenario> out;
  std::set<uint64_t> marks{scenario_mark(main)};
  // Returns false if the request does not fit the candidate.
  const auto add = [&](const ScenarioCandidate& candidate, ScenarioRole role) {
    try {
      Scenario one = GivenInputs(registry, {}).load_candidate(candidate, adapted);
      if (one.protocol != main.protocol || one.expect.verdict != Verdict::pass) return true;
      prepare_groups(one, registry);
      if (change == RequestedChange::settings && may_have_timing_demands(one, registry))
        return false;
      if (marks.insert(scenario_mark(one)).second)
        out.push_back({.scenario = std::move(one), .path = word, .role = role});
      return true;
    } catch (const InputError&) {
      if (request.settings.empty() && request.mutants.empty()) throw;
      return false;
    }
  };
  for (const std::string& file : files) {
    if (file == main.source || add(swarm_candidate(file), ScenarioRole::further_swarm)) continue;
    if (unfit != nullptr && change == RequestedChange::settings)
      unfit->push_back(std::filesystem::path(file).stem().string());
  }
  if (const auto own = mutant_candidate(registry, word, request, main.protocol))
    add(*own, ScenarioRole::mutant_scenario);
  return out;
}

Scenario load_for_seed(const Registry& registry, const std::string& path, ScenarioRequest request,
                       const std::vector<std::string>& inputs, const std::string& seed) {
  if (!is_seed_token(seed)) return load_request(registry, path, request, inputs);
  const PathClaimScope claims;
  const SeedToken token = read_seed_token(seed);
  request.saved_rules = token.rules;
  Scenario main = load_request(registry, path, request, inputs);
  if (!inputs.empty() || belongs_to(token, main)) return main;
  for (CampaignScenario& each : further_scenarios(registry, path, request, main)) {
    if (belongs_to(token, each.scenario)) return std::move(each.scenario);
  }
  return main;
}

}  // namespace ordain::api
