#include "tools/api/saved_scenarios.h"

#include <algorithm>
#include <set>

#include "sim/base/quirks/scenarios.h"
#include "sim/base/strings.h"
#include "sim/explore/campaign/system_campaign.h"
#include "sim/scenario/json_reader.h"
#include "sim/scenario/prepare_groups.h"
#include "sim/scenario/saved_inputs.h"
#include "sim/scenario/story/playground.h"
#include "sim/scenario/swarm/pinned_settings.h"
#include "tools/api/loading/given_inputs.h"
#include "tools/files/portable_scenario.h"

namespace ordain::api {
namespace {

// Erases those keys of `defaults` from `saved` that the author has not written.
void erase_defaults(Value& saved, const Value& written, const Value& defaults) {
  for (const Key& key : defaults.keys) {
    Value* value = saved.find(key.name);
    const Value *own = written.find(key.name), &inner = *defaults.find(key.name);
    if (value == nullptr) continue;
    erase_defaults(*value, own != nullptr ? *own : Value(), inner);
    if (own == nullptr && (inner.keys.empty() || value->keys.empty())) saved.erase(key.name);
  }
}

// Returns whether an expanded swarm has the author's ranges, and begins with the author's rules.
bool has_written_entries(const Value& swarm, const Value& written) {
  return std::all_of(written.keys.begin(), written.keys.end(), [&](const Key& key) {
    if (is_listed(key.name, {"base", "without", "stops"})) return true;
    if (swarm.find(key.name) == nullptr) return false;
    Value found = *swarm.find(key.name);
    const Value& own = *written.find(key.name);
    if (key.name == "config") return has_written_entries(found, own);
    if (key.name == "faults") found.items.resize(own.items.size());
    return write_value_inline(found) == write_value_inline(own);
  });
}

// A default rule has its period first, and then its action.
std::set<std::string> kinds_in_swarm(const Value& swarm) {
  std::set<std::string> out;
  for (const Key& key : swarm.keys) out.insert(key.name);
  const Value* rules = swarm.find("faults");
  for (size_t i = 0; rules != nullptr && i < rules->items.size(); ++i) {
    const Value& rule = rules->items[i];
    if (rule.keys.size() < 2) continue;
    out.insert((rule.keys[1].name == "kill" ? "crash" : rule.keys[1].name) + rule.items[1].text);
  }
  return out;
}

// Compares only what the user has chosen, and not what the default swarm has made of it.
bool is_same_request(Value saved, EngineRules rules, const Scenario& typed,
                     const std::string& file) {
  Value written = typed.unexpanded ? *typed.unexpanded : typed.tree;
  if (typed.rules() == rules && saved.find("fault_semantics") == nullptr)
    written.erase("fault_semantics");
  for (const char* key : {"delay", "loss"}) {
    if (!rules.has(quirk::swarms_improve_links)) break;
    limit_swarm_links(saved, key);
    limit_swarm_links(written, key);
  }
  if (typed.unexpanded && saved.find("swarm") != nullptr) {
    const Value &swarm = *saved.find("swarm"), &asked = *written.find("swarm");
    const auto had = kinds_in_swarm(swarm), has = kinds_in_swarm(*typed.tree.find("swarm"));
    const bool is_narrowed = asked.find("without") != nullptr || had.contains("only");
    if (!has_written_entries(swarm, asked) ||
        (is_narrowed && !std::includes(has.begin(), has.end(), had.begin(), had.end())))
      return false;
    saved.set("swarm", asked);
    Value limits = read_json(
        R"({"max_down": 0, "liveness": 0, "network": {"fifo": 0}, "disk": {"budget": 0}})", "");
    if (typed.story) limits.set("duration", {});  // a story's swarm holds it today
    erase_defaults(saved, written, limits);
    erase_defaults(saved, written, typed.tree);
  }
  if (written.find("playground") != nullptr) {  // a bundled one changes with each engine
    written.erase("fault_semantics");
    if (saved.at_pointer("/playground/spare") == nullptr)
      written = without_spare(std::move(written));
  }
  return compare_saved(write_value(saved), portable_text(std::move(written), file)).same;
}

// An unchanged scenario stays as it was loaded, since only then do its runs have seed tokens.
CampaignScenario as_saved(CampaignScenario own, const std::string& text, const std::string& file,
                          const Registry& registry) {
  own.saved_text = text;
  if (own.scenario.tree.find("playground") == nullptr &&
      compare_saved(text, portable_text(own.scenario.tree, file)).same)
    return own;
  const std::string source = own.scenario.source;
  const Value* inputs = own.scenario.tree.find("inputs");
  Value tree = read_json(text, file);
  if (own.scenario.rules().are_old() && tree.find("fault_semantics") == nullptr)
    tree.set("fault_semantics", Value::string(std::string(own.scenario.rules().name())));
  own.scenario =
      own.role == ScenarioRole::main && inputs != nullptr  // which --input may have moved
          ? read_scenario(std::move(tree).with("inputs", *inputs), source, registry)
          : GivenInputs(registry, {}).load_reported(text, source, file);
  prepare_groups(own.scenario, registry);
  own.is_as_given = false;
  return own;
}

// A swarm that the system has lost since then is like its main one.
CampaignScenario further_called(const Value* name, const std::vector<CampaignScenario>& typed,
                                SystemRange system) {
  for (size_t i = system.first + 1; name != nullptr && i < system.end; ++i) {
    if (typed[i].scenario.name == name->text) return typed[i];
  }
  CampaignScenario out = typed[system.first];
  out.role = ScenarioRole::further_swarm;
  out.is_whole_system = false;
  return out;
}

}  // namespace

std::optional<std::vector<CampaignScenario>> saved_scenarios(
    const Registry& registry, const std::string& file, const SavedCampaign& saved,
    const std::vector<CampaignScenario>& typed) {
  std::vector<Value> trees;
  trees.reserve(saved.scenarios.size());
  for (const std::string& text : saved.scenarios) trees.push_back(read_json(text, file));
  const auto is_at = [&](size_t place, size_t main) {
    return place < trees.size() && main < typed.size() &&
           is_same_request(trees[place], saved.rules(), typed[main].scenario, file);
  };
  std::vector<CampaignScenario> out;
  for (const SystemRange& system : system_ranges(typed)) {
    const CampaignScenario& main = typed[system.first];
    const size_t first = out.size();
    if (!is_at(first, system.first)) return std::nullopt;
    out.push_back(as_saved(main, saved.scenarios[first], file, registry));
    if (!main.is_whole_system) continue;
    for (size_t i = out.size(); i < trees.size() && !is_at(i, system.end); ++i) {
      out.push_back(as_saved(further_called(trees[i].find("name"), typed, system),
                             saved.scenarios[i], file, registry));
      if (out.back().scenario.protocol != main.scenario.protocol) return std::nullopt;
    }
    // Only a campaign of all swarms has planned the system's other scenarios too.
    out[first].is_whole_system = out.size() - first == system.size();
  }
  if (out.size() < trees.size()) return std::nullopt;
  return out;
}

}  // namespace ordain::api
