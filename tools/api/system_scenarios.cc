#include "tools/api/system_scenarios.h"

#include <algorithm>
#include <filesystem>
#include <optional>
#include <set>

#include "sim/base/quirks/scenarios.h"
#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/explore/campaign/seed_token.h"
#include "sim/scenario/prepare_groups.h"
#include "sim/scenario/request/setting_names.h"
#include "sim/scenario/swarm/default_ranges.h"
#include "sim/scenario/swarm/story_swarm.h"
#include "sim/scenario/swarm_ranges.h"
#include "sim/scenario/systems.h"
#include "tools/api/loading/given_inputs.h"
#include "tools/api/loading/scenario_candidates.h"
#include "tools/api/loading/scenario_names.h"
#include "tools/api/loading/starter_scenario.h"
#include "tools/api/requests.h"
#include "tools/files/command_line.h"
#include "tools/files/path_claims.h"
#include "tools/files/typed_command.h"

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

std::string text_without_name(Value tree) {
  for (const char* key : {"$schema", "name", "about"}) tree.erase(key);
  return write_value_inline(tree);
}

// Collects the scenarios of one system beyond its main one.
class SystemSwarms {
 public:
  SystemSwarms(const Registry& registry, std::string word, ScenarioRequest request,
               const Scenario& main, const Warn& warn)
      : registry_(registry),
        warn_(warn),
        word_(std::move(word)),
        options_(shell_text(request_arguments(request))),
        request_(std::move(request)),
        marks_{scenario_mark(main)},
        texts_{text_without_name(main.tree)} {
    if (!request_.settings.empty())  // the probes may need the swarm's own values
      request_.settings.push_back({"/reach", "[]"});
  }

  // Returns false if the request does not fit the candidate. With other settings, such as a slow
  // network, a correct protocol may miss the deadlines of a swarm.
  bool add_changed(const ScenarioCandidate& candidate, ScenarioRole role, RequestedChange change) {
    if (change == RequestedChange::scenario || !changes_scenario(request_)) return false;
    try {
      std::optional<Scenario> one = load(candidate, request_);
      if (!one || (change == RequestedChange::settings && may_have_timing_demands(*one, registry_)))
        return false;
      add(std::move(*one), role, true);
      return true;
    } catch (const InputError&) {
      return false;
    }
  }

  void add_as_written(const ScenarioCandidate& candidate) {
    if (std::optional<Scenario> one = load(candidate, {}))
      add(std::move(*one), ScenarioRole::further_swarm, false);
  }

  std::vector<CampaignScenario> take() { return std::move(all_); }

 private:
  std::optional<Scenario> load(const ScenarioCandidate& candidate,
                               const ScenarioRequest& request) const {
    Scenario out = GivenInputs(registry_, {}, warn_).load_candidate(candidate, request);
    if (out.protocol != protocol_called(registry_, word_) || out.expect.verdict != Verdict::pass)
      return std::nullopt;
    prepare_groups(out, registry_);
    return out;
  }

  // A token selects the first swarm with its mark, so a later one has to be named by its file.
  void add(Scenario one, ScenarioRole role, bool has_options) {
    const bool has_own_mark = marks_.insert(scenario_mark(one)).second;
    if (!texts_.insert(text_without_name(one.tree)).second ||
        (!has_own_mark && role == ScenarioRole::mutant_scenario))
      return;
    const std::string name = shell_word(has_own_mark ? word_ : one.source);
    all_.push_back({.scenario = std::move(one),
                    .path = word_,
                    .arguments = has_options ? name + options_ : name,
                    .role = role,
                    .has_options = has_options});
  }

  const Registry& registry_;
  const Warn& warn_;
  std::string word_, options_;
  ScenarioRequest request_;
  std::set<uint64_t> marks_;
  std::set<std::string> texts_;
  std::vector<CampaignScenario> all_;
};

// A token may be of the scenario that had this name before a story replaced it. A system's name
// also stands for its mutant's own scenario.
std::optional<Scenario> replaced_scenario_of(const SeedToken& token, const Registry& registry,
                                             const std::string& path,
                                             const ScenarioRequest& request) {
  for (const ScenarioCandidate& candidate : scenario_candidates(registry, path, request, {})) {
    ScenarioRequest own = request;
    own.settings.insert(own.settings.begin(), candidate.settings.begin(), candidate.settings.end());
    for (const char* folder : kReplacedFolders) {
      const std::string file = replaced_file(candidate.path, folder);
      if (file == candidate.path) continue;
      try {
        Scenario out = load_request(registry, file, own);
        if (belongs_to(token, out)) return out;
      } catch (const InputError&) {  // the options fit only today's version
      }
    }
  }
  return std::nullopt;
}

// Today's rules may refuse what the token's engine has run, such as a table that is in doubt.
Scenario load_main_for(const SeedToken& token, const Registry& registry, const std::string& path,
                       const ScenarioRequest& request, const std::vector<std::string>& inputs,
                       const Warn& warn) try {
  return load_request(registry, path, request, inputs, warn);
} catch (const InputError&) {
  if (!token.rules.are_old()) throw;
  return load_request(registry, path, with_rules(request, token.rules), inputs, warn);
}

}  // namespace

const Protocol* whole_system_called(const Registry& registry, const std::string& word) {
  return may_be_scenario_name(word) ? registry.find(protocol_called(registry, word)) : nullptr;
}

std::vector<CampaignScenario> further_scenarios(const Registry& registry, const std::string& word,
                                                const ScenarioRequest& request,
                                                const Scenario& main, bool has_inputs,
                                                const Warn& warn) {
  const Protocol* protocol = whole_system_called(registry, word);
  if (protocol == nullptr) return {};
  const auto [files, text] = find_named_scenario(registry, word);
  // If the options needed a scenario of their own, they fit no swarm.
  const bool is_swarm = !text.empty() || is_listed(main.source, files);
  const RequestedChange change = is_swarm && !has_inputs && main.expect.verdict == Verdict::pass
                                     ? requested_change(request, main, registry)
                                     : RequestedChange::scenario;
  SystemSwarms swarms(registry, word, request, main, warn);
  std::vector<ScenarioCandidate> unfit;
  for (const std::string& file : files) {
    const ScenarioCandidate swarm = swarm_candidate(file);
    if (file != main.source && !swarms.add_changed(swarm, ScenarioRole::further_swarm, change))
      unfit.push_back(swarm);
  }
  const ScenarioCandidate actions{word, action_swarm(*protocol, registry)};  // it has deadlines
  if (!actions.text.empty() && (change != RequestedChange::none ||
                                !swarms.add_changed(actions, ScenarioRole::further_swarm, change)))
    unfit.push_back(actions);
  for (const ScenarioCandidate& swarm : unfit) swarms.add_as_written(swarm);
  if (const auto own = mutant_candidate(registry, word, request, protocol->name))
    swarms.add_changed(*own, ScenarioRole::mutant_scenario, change);
  return swarms.take();
}

Scenario load_for_seed(const Registry& registry, const std::string& path, ScenarioRequest request,
                       const std::vector<std::string>& inputs, const std::string& seed,
                       const Warn& warn) {
  if (!is_seed_token(seed)) {
    Scenario out = load_request(registry, path, request, inputs, warn);
    disturb_every_seed(out, registry);
    return out;
  }
  request.is_for_token = true;
  const PathClaimScope claims;
  const SeedToken token = read_seed_token(seed);
  if (auto replaced = replaced_scenario_of(token, registry, path, request))
    return std::move(*replaced);
  Scenario main = load_main_for(token, registry, path, request, inputs, warn);
  const Value* network = main.tree.find("network");
  const bool has_old_links = token.rules.has(quirk::swarms_improve_links) && network != nullptr &&
                             has_value_from_option(*network);
  if (has_old_links && !belongs_to(token, main)) {
    request = with_rules(std::move(request), token.rules);
    main = load_request(registry, path, request, inputs, warn);
  }
  if (!inputs.empty() || belongs_to(token, main)) return main;
  for (CampaignScenario& each : further_scenarios(registry, path, request, main, false, warn)) {
    if (each.has_options == changes_scenario(request) && belongs_to(token, each.scenario))
      return std::move(each.scenario);
  }
  return main;
}

}  // namespace ordain::api
