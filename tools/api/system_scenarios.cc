#include "tools/api/system_scenarios.h"

#include <algorithm>
#include <filesystem>
#include <set>

#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/explore/campaign/seed_token.h"
#include "sim/scenario/json_reader.h"
#include "sim/scenario/prepare_groups.h"
#include "sim/scenario/request/setting_names.h"
#include "sim/scenario/swarm/default_ranges.h"
#include "sim/scenario/swarm_ranges.h"
#include "sim/scenario/systems.h"
#include "tools/api/loading/given_inputs.h"
#include "tools/api/loading/scenario_candidates.h"
#include "tools/api/loading/scenario_names.h"
#include "tools/api/loading/starter_scenario.h"
#include "tools/api/requests.h"
#include "tools/files/path_claims.h"
#include "tools/files/read_file.h"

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

// Reads the files without loading them, which would take longer than a short campaign.
std::vector<std::string> omitted_swarms(const Registry& registry, const CampaignScenario& main,
                                        const std::vector<CampaignScenario>& campaign) {
  if (protocol_called(registry, main.path).empty()) return {};
  std::vector<std::string> out;
  for (const std::string& file : find_named_scenario(registry, main.path).files) {
    const auto has_it = [&](const CampaignScenario& each) { return each.scenario.source == file; };
    if (std::any_of(campaign.begin(), campaign.end(), has_it)) continue;
    const Value tree = read_json(read_text_file(file, kMaxFileBytes), file);
    const Value* protocol = tree.find("protocol");
    if (tree.at_pointer("/expect/violates") == nullptr &&
        (protocol == nullptr || protocol->text == protocol_called(registry, main.path)))
      out.push_back(std::filesystem::path(file).stem().string());
  }
  return out;
}

}  // namespace

Warnings omitted_swarm_warnings(const Registry& registry,
                                const std::vector<CampaignScenario>& campaign,
                                const ScenarioRequest& request, bool has_inputs, bool wants_all) {
  Warnings out;
  for (const CampaignScenario& main : campaign) {
    if (main.role != ScenarioRole::main) continue;
    const std::vector<std::string> names = omitted_swarms(registry, main, campaign);
    if (names.empty()) continue;
    const RequestedChange change =
        has_inputs ? RequestedChange::scenario : requested_change(request, main.scenario, registry);
    const bool is_changed = change != RequestedChange::none;
    if (wants_all && !is_changed && !main.scenario.group().plan.mutants.empty()) continue;
    const std::string swarms = "these swarms of " + main.path;
    const bool is_generated = main.scenario.source == main.path;
    if (change == RequestedChange::scenario || is_generated || (is_changed && wants_all)) {
      out.push_back(
          {swarms + " need their own faults and settings, and are left out: " + join(names, ", ")});
      continue;
    }
    // A saved campaign keeps its swarms, and shards cannot share a random seed.
    const CommandChange all{is_changed ? "for all that fit" : "for all swarms",
                            {{"--seed"}, {"--seeds"}, {"--resume"}, {"--shard"}, {"--report"}},
                            {{"--seed", "random"}}};
    out.push_back({swarms + " are left out: " + join(names, ", "), all});
  }
  return out;
}

std::vector<CampaignScenario> further_scenarios(const Registry& registry, const std::string& word,
                                                const ScenarioRequest& request,
                                                const Scenario& main) {
  const auto [files, text] = find_named_scenario(registry, word);
  const bool names_system = protocol_called(registry, word) == main.protocol;
  const bool is_main = text.empty() ? is_listed(main.source, files) : names_system;
  if (!is_main || main.expect.verdict != Verdict::pass) return {};
  const RequestedChange change = requested_change(request, main, registry);
  if (change == RequestedChange::scenario) return {};
  ScenarioRequest adapted = request;
  if (!request.settings.empty())  // the probes may need the swarm's own values
    adapted.settings.push_back({"/reach", "[]"});
  std::vector<CampaignScenario> out;
  std::set<uint64_t> marks{scenario_mark(main)};
  const auto add = [&](const ScenarioCandidate& candidate, ScenarioRole role) {
    try {
      Scenario one = GivenInputs(registry, {}).load_candidate(candidate, adapted);
      if (one.protocol != main.protocol || one.expect.verdict != Verdict::pass) return;
      prepare_groups(one, registry);
      if (change == RequestedChange::settings && may_have_timing_demands(one, registry)) return;
      if (marks.insert(scenario_mark(one)).second)
        out.push_back({.scenario = std::move(one), .path = word, .role = role});
    } catch (const InputError&) {
      if (request.settings.empty() && request.mutants.empty()) throw;
    }
  };
  for (const std::string& file : files) {
    if (file != main.source) add(swarm_candidate(file), ScenarioRole::further_swarm);
  }
  // With other settings, such as a slow network, a correct protocol may not respond in time.
  if (names_system && change == RequestedChange::none) {
    if (const std::string swarm = action_swarm(*registry.find(main.protocol), registry);
        !swarm.empty())
      add({word, swarm}, ScenarioRole::further_swarm);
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
