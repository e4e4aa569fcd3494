#include "sim/scenario/scenario.h"

#include <algorithm>

#include "sim/scenario/default_swarm.h"
#include "sim/scenario/json_reader.h"
#include "sim/scenario/loader.h"
#include "sim/scenario/repro.h"
#include "sim/scenario/settings.h"
#include "sim/scenario/standard_form.h"
#include "sim/scenario/swarm_ranges.h"

namespace ordain {
namespace {

// A run that was saved by an earlier engine keeps that engine's rules. The choice goes
// into the tree, so that it survives when the run is shrunk or saved again.
void keep_old_semantics(Value& tree) {
  const Value* engine = tree.at_pointer("/repro/engine");
  if (engine == nullptr || tree.find("fault_semantics") != nullptr) return;
  const EngineRules rules = EngineRules::of_engine(engine->text);
  if (rules.are_old()) tree.set("fault_semantics", Value::string(std::string(rules.name())));
}

bool mentions_crash_point(const Value& tree) {
  return tree.find("crash_point") != nullptr ||
         std::any_of(tree.items.begin(), tree.items.end(), mentions_crash_point);
}

// A disk also has a key "stall", but it has no trigger.
bool mentions_thread_stall(const Value& tree) {
  const auto has = [&](const char* key) { return tree.find(key) != nullptr; };
  return (has("stall") && (has("at") || has("every") || has("when"))) ||
         std::any_of(tree.items.begin(), tree.items.end(), mentions_thread_stall);
}

// The setting goes into the tree, so that a run keeps its timing when the shrinker removes faults.
void enable_host_setting(Value& tree, const Registry& registry, const char* key,
                         bool (*is_needed)(const Value&)) {
  const Value* name = tree.find("protocol");
  const Protocol* protocol = name != nullptr ? registry.find(name->text) : nullptr;
  if (protocol == nullptr || !protocol->runs_programs || !is_needed(tree)) return;
  Value* config = tree.find("config");
  if (config == nullptr) config = &tree.set("config", Value::object());
  if (config->is(Value::Kind::object) && config->find(key) == nullptr) {
    config->set(key, Value::boolean(true));
  }
}

// The probes that a file must reach are its own protocol's, not those of one given with --set.
void drop_foreign_reach(Value& tree) {
  const Value* protocol = tree.find("protocol");
  const Value* reach = tree.find("reach");
  if (protocol == nullptr || reach == nullptr) return;
  if (protocol->place.line == 0 && reach->place.line != 0) tree.erase("reach");
}

}  // namespace

std::string Expectation::text() const {
  return violates.empty() ? std::string(enum_name(verdict)) : "violates " + violates;
}

bool Expectation::met(Verdict ended, const std::vector<Violation>& violations) const {
  if (ended != verdict || violates.empty()) return ended == verdict;
  bool found = violations.empty();
  for (const Violation& violation : violations) {
    if (violation.property != violates && !tolerates(violation.property)) return false;
    found |= violation.property == violates;
  }
  return found;
}

bool Expectation::tolerates(const std::string& property) const {
  return std::find(tolerated.begin(), tolerated.end(), property) != tolerated.end();
}

Scenario read_scenario(Value tree, const std::string& source, const Registry& registry,
                       const std::vector<std::string>& settings, InputSource* files) {
  if (!tree.is(Value::Kind::object)) {
    throw InputError(source, Problem{"1:1", "expected an object, got " + describe(tree),
                                     "a scenario is one JSON object", ""});
  }
  if (const Value* engine = tree.at_pointer("/repro/engine")) {
    refuse_newer_engine(source, engine->text);  // before its unknown keys are reported
  }
  if (tree.find("protocol") == nullptr && tree.at_pointer("/clients/command") != nullptr) {
    throw InputError(source, Problem{"1:1", "this is a cluster file, not a scenario", "",
                                     "run it with `ordain test --cluster FILE`"});
  }
  to_standard_form(tree, source, registry);  // pointers of settings refer to the standard form
  apply_settings(tree, settings);
  if (!settings.empty()) to_standard_form(tree, source, registry);
  keep_old_semantics(tree);
  enable_host_setting(tree, registry, "crash_points", mentions_crash_point);
  enable_host_setting(tree, registry, "stalls", mentions_thread_stall);
  drop_foreign_reach(tree);
  std::shared_ptr<Value> unexpanded;
  if (names_a_swarm(tree)) {
    unexpanded = std::make_shared<Value>(tree);
    tree = with_default_swarm(std::move(tree), source, registry, settings, files);
    if (const Value* found = tree.find("inputs")) unexpanded->set("inputs", *found);
  }
  Scenario out = decode_scenario(std::move(tree), source, registry, settings, files);
  out.unexpanded = std::move(unexpanded);
  Reading reading(settings);
  check_ranges(out, registry, reading);
  if (!reading.clean()) throw InputError(source, reading.problems());
  require_armed_draw(out, registry, settings);
  return out;
}

Scenario load_scenario(std::string_view text, const std::string& source, const Registry& registry,
                       const std::vector<std::string>& settings, InputSource* files) {
  return read_scenario(read_json(text, source), source, registry, settings, files);
}

std::string write_scenario(const Value& tree) { return write_value(tree); }

}  // namespace ordain
