#include "sim/scenario/request/request.h"

#include <algorithm>

#include "sim/base/quirks/scenarios.h"
#include "sim/base/text.h"
#include "sim/scenario/loader.h"
#include "sim/scenario/migration.h"
#include "sim/scenario/release_number.h"
#include "sim/scenario/repro.h"
#include "sim/scenario/request/requested_faults.h"
#include "sim/scenario/request/requested_mutants.h"
#include "sim/scenario/standard_form.h"
#include "sim/scenario/story/program_actions.h"
#include "sim/scenario/swarm/default_swarm.h"
#include "sim/scenario/swarm/pinned_settings.h"
#include "sim/scenario/swarm/sampled_overrides.h"
#include "sim/scenario/swarm_ranges.h"

namespace ordain {
namespace {

void require_scenario_tree(const Value& tree, const std::string& source) {
  if (!tree.is(Value::Kind::object)) {
    throw InputError(source, Problem{"1:1", "expected an object, got " + describe(tree),
                                     "a scenario is one JSON object", ""});
  }
  if (const Value* engine = tree.at_pointer("/repro/engine")) {
    refuse_newer_engine(source, engine->text);  // before its unknown keys are reported
  }
  if (const Value* rules = tree.find("fault_semantics")) {
    refuse_newer_engine(source, engine_of_release(rules->text));
  }
  if (tree.find("protocol") == nullptr && tree.at_pointer("/clients/command") != nullptr) {
    throw InputError(source, Problem{"1:1", "this is a cluster file, not a scenario", "",
                                     "run it with `ordain test --cluster FILE`"});
  }
}

// Engine 0.11 did not record itself in the playgrounds that it saved.
bool looks_like_old_download(const Value& tree) {
  const auto has = [&](const char* key) { return tree.find(key) != nullptr; };
  return has("name") && has("about") && has("seed") && has("duration") && !has("$schema");
}

// A run that was saved by an earlier engine keeps that engine's rules. The choice goes
// into the tree, so that it survives when the run is shrunk or saved again. Every playground
// thus names its rules, and so do the downloads that are made from it.
void keep_old_semantics(Value& tree) {
  if (tree.find("fault_semantics") != nullptr) return;
  const bool is_playground = tree.find("playground") != nullptr;
  EngineRules rules;
  if (const Value* engine = tree.at_pointer("/repro/engine")) {
    rules = EngineRules::of_engine(engine->text);
  } else if (is_playground && looks_like_old_download(tree)) {
    rules = EngineRules::of_engine("0.11");
  }
  if (rules.are_old() || is_playground)
    tree.set("fault_semantics", Value::string(std::string(rules.name())));
}

// Only the tokens and resume files of 0.14 and before need --nemesis. Their "kill" cut the power.
FaultSelection faults_of_request(const ScenarioRequest& request) {
  if (request.fault_option == FaultOption::faults) return request.selected_faults();
  std::vector<std::string> words = request.faults;
  std::replace(words.begin(), words.end(), std::string("kill"), std::string("power-loss"));
  if (request.is_for_token) return {words, TestSubject::protocol, {}, FaultOption::nemesis};
  Problem problem{"", "this option is only for older seed tokens and resume files", "",
                  "use --faults"};
  for (const FaultOption option : {FaultOption::nemesis, FaultOption::faults}) {
    try {
      const FaultSelection meant(words, TestSubject::protocol, {}, option);
      problem.suggestion += " " + join(meant.exact_words(), ",");
      break;
    } catch (const InputError&) {  // --faults will name the word that it does not know
    }
  }
  throw InputError("--nemesis", problem);
}

bool mentions_crash_point(const Value& tree) {
  return tree.find("crash_point") != nullptr ||
         std::any_of(tree.items.begin(), tree.items.end(), mentions_crash_point);
}

// A disk also has a key "stall", but it has no trigger.
bool mentions_thread_fault(const Value& tree) {
  const auto has = [&](const char* key) { return tree.find(key) != nullptr; };
  return ((has("stall") || has("switch")) && (has("at") || has("every") || has("when"))) ||
         std::any_of(tree.items.begin(), tree.items.end(), mentions_thread_fault);
}

// The setting goes into the tree, so that a run keeps its timing when the shrinker removes faults.
void enable_host_setting(Value& tree, const Registry& registry, const char* key,
                         bool (*is_needed)(const Value&)) {
  const Value* name = tree.find("protocol");
  const Protocol* protocol = name != nullptr ? registry.find(name->text) : nullptr;
  if (protocol == nullptr || !protocol->runs_programs) return;
  Value own = tree;
  own.erase("repro");  // it has the faults of other runs
  if (!is_needed(own)) return;
  Value* config = tree.find("config");
  if (config == nullptr) config = &tree.set("config", Value::object());
  if (config->is(Value::Kind::object) && config->find(key) == nullptr) {
    config->set(key, Value::boolean(true));
  }
}

void complete_story(Value& tree, const Registry& registry) {
  const Value* name = tree.find("protocol");
  const Protocol* protocol = name != nullptr ? registry.find(name->text) : nullptr;
  if (protocol == nullptr || !protocol->complete_story || tree.find("events") == nullptr) return;
  // A scenario that `ordain test` has saved is complete, even if its user has added entries.
  if (tree.find("nodes") == nullptr || has_request(tree, *protocol)) protocol->complete_story(tree);
}

// The probes that a file must reach are its own protocol's, not those of one given with --set.
void drop_foreign_reach(Value& tree) {
  const Value* protocol = tree.find("protocol");
  const Value* reach = tree.find("reach");
  if (protocol == nullptr || reach == nullptr) return;
  if (protocol->place.line == 0 && reach->place.line != 0) tree.erase("reach");
}

Scenario expand_and_decode(Value tree, const std::string& source, const Registry& registry,
                           const SettingList& settings, InputSource* files) {
  std::shared_ptr<Value> unexpanded;
  DefaultSwarm expanded;
  if (names_a_swarm(tree)) {
    unexpanded = std::make_shared<Value>(tree);
    expanded = with_default_swarm(std::move(tree), source, registry, settings, files);
    tree = std::move(expanded.tree);
    if (const Value* found = tree.find("inputs")) unexpanded->set("inputs", *found);
  }
  Scenario out = decode_scenario(std::move(tree), source, registry, settings, files);
  out.unexpanded = std::move(unexpanded);
  out.swarm_variants = std::move(expanded.variants);
  Reading reading = reading_with(settings);
  check_ranges(out, registry, reading);
  check_sampled_overrides(out, registry, reading);
  if (!reading.clean()) throw InputError(source, reading.problems());
  require_armed_sample(out, registry, settings);
  return out;
}

}  // namespace

void ScenarioRequest::add_settings(const std::vector<std::string>& texts,
                                   const std::string& option) {
  for (TreeSetting& setting : parse_settings(texts, option)) settings.push_back(std::move(setting));
}

Scenario resolve_request(Value tree, const std::string& source, const Registry& registry,
                         const ScenarioRequest& request, InputSource* files,
                         std::vector<Problem>* warnings) {
  require_scenario_tree(tree, source);
  const FaultSelection faults = faults_of_request(request);
  std::vector<Ambiguity> ambiguities;
  to_standard_form(tree, source, registry, ambiguities);
  keep_old_semantics(tree);  // before the settings, which could make it look like a download
  refuse_faults_of_programs(tree, faults, registry);
  select_swarm_faults(tree, faults);
  for (const TreeSetting& setting : request.settings) {
    Value* swarm = setting.is_named() ? tree.find("swarm") : nullptr;
    if (swarm != nullptr) pin_setting(*swarm, setting.pointer);
  }
  migrate_playground(tree, request.settings);
  apply_setting_list(tree, request.settings);
  if (!request.settings.empty()) to_standard_form(tree, source, registry, ambiguities);
  for (const TreeSetting& setting : request.settings) {
    if (setting.is_named() && setting.is_within("network") &&
        !rules_of_tree(tree).has(quirk::swarms_improve_links))
      limit_swarm_links(tree, pointer_steps(setting.pointer).back());
  }
  complete_story(tree, registry);
  if (warnings != nullptr) *warnings = ambiguity_warnings(tree, request.settings, ambiguities);
  enable_host_setting(tree, registry, "crash_points", mentions_crash_point);
  enable_host_setting(tree, registry, "stalls", mentions_thread_fault);
  drop_foreign_reach(tree);
  Scenario out = expand_and_decode(std::move(tree), source, registry, request.settings, files);
  if (!faults.is_exact()) {
    drop_unselected_liars(out, faults, registry);
    for (const SelectedFault& fault : faults.all()) require_fault_effect(out, fault, registry);
  }
  // Only the decoded groups tell which protocol a mutant belongs to.
  for (const std::string& mutant : request.mutants) out = with_named_mutant(out, mutant, registry);
  note_requested_kinds(out, {faults.exact_words(), TestSubject::protocol, {}, FaultOption::faults});
  out.requested.are_sampled |= !faults.is_exact();
  return out;
}

}  // namespace ordain
