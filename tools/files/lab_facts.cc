#include "tools/files/lab_facts.h"

#include <algorithm>
#include <filesystem>

#include "sim/base/strings.h"
#include "sim/scenario/json_reader.h"
#include "sim/scenario/scenario.h"
#include "sim/scenario/story/program_actions.h"
#include "sim/scenario/story/story_reader.h"
#include "tools/files/read_file.h"

namespace ordain {
namespace {

// The loader reports any other string, and invariants beside the reference.
bool refers_to_lab(const Value& scenario) {
  const Value* facts = scenario.at_pointer("/config/facts");
  if (facts == nullptr || scenario.at_pointer("/config/invariants") != nullptr) return false;
  std::string_view name = facts->text;
  while (name.starts_with("../")) name.remove_prefix(3);
  return name == "lab.json";
}

void copy_declarations(const Value& lab, Value& config) {
  config.erase("facts");
  for (const char* key : {"facts", "invariants"}) {
    if (const Value* value = lab.find(key)) config.set(key, *value);
  }
  if (lab.find("driver") == nullptr || config.find("driver") != nullptr) return;
  Value driver = *lab.find("driver");
  for (const char* key : {"program", "files"}) driver.erase(key);
  config.set("driver", std::move(driver));
}

// Returns "" unless the file at `path` is in the folder of a lab with a playground, or in
// "stories".
std::string playground_of_lab(const std::string& path) {
  const std::filesystem::path folder = std::filesystem::path(path).parent_path();
  for (const std::filesystem::path& stories : {folder, folder / "stories"}) {
    std::error_code ignored;
    if (std::filesystem::is_regular_file(stories / "../lab.json", ignored) &&
        std::filesystem::is_regular_file(stories / "playground.json", ignored))
      return stories / "playground.json";
  }
  return "";
}

// The members of "config", "network" and "clients" are inherited one by one.
void inherit_keys(const Value& base, Value& story) {
  for (size_t i = 0; i < base.keys.size(); ++i) {
    const std::string& key = base.keys[i].name;
    Value* own = story.find(key);
    if (own == nullptr) {
      story.set(key, base.items[i]);
    } else if (own->is(Value::Kind::object) && is_listed(key, {"config", "network", "clients"})) {
      inherit_keys(base.items[i], *own);
    }
  }
}

// The lines of one file would mislead in the errors of another.
void forget_places(Value& value) {
  value.place = {};
  for (Key& key : value.keys) key.place = {};
  for (Value& item : value.items) forget_places(item);
}

bool has_requests(const Value& story, const Scenario& playground, const Registry& registry) {
  const ScenarioGroup& group = playground.groups.back();
  const ActionList actions = actions_of(*registry.find(group.protocol), group.plan);
  const std::vector<Value>& entries = story.find("events")->items;
  return std::any_of(entries.begin(), entries.end(),
                     [&](const Value& entry) { return action_in(entry, actions) != nullptr; });
}

// Applies the lab's key "stories" to `tree`, the playground of `file`, and returns its scenario.
Scenario adapt_to_stories(Value& tree, const std::string& file, const Registry& registry) {
  Scenario playground = read_scenario(tree, file, registry);
  const std::string lab_file = std::filesystem::path(file).parent_path() / "../lab.json";
  Value lab = read_json(read_text_file(lab_file, kMaxFileBytes), lab_file);
  Value* changes = lab.find("stories");
  if (changes == nullptr) return playground;
  if (!changes->is(Value::Kind::object)) {
    Reading reading;
    reading.expected({*changes, nullptr, "/stories"}, "an object with keys of a scenario");
    throw InputError(lab_file, reading.problems());
  }
  forget_places(tree);
  inherit_keys(tree, *changes);
  tree = std::move(*changes);
  return read_scenario(tree, lab_file, registry);
}

void complete_lab_story(Value& story, const std::string& path, const Registry& registry) {
  const std::string file = playground_of_lab(path);
  if (file.empty()) return;
  Value base = read_json(read_text_file(file, kMaxFileBytes), file);
  if (base.find("protocol") != nullptr) read_lab_facts(base, file, registry);
  const Scenario playground = adapt_to_stories(base, file, registry);
  // Otherwise the story would get random requests, or lack the clients that the links name.
  if (playground.groups.back().plan.clients > 0 && !has_requests(story, playground, registry) &&
      story.at_pointer("/clients/count") == nullptr) {
    const Value idle = Value::object().with("operations", Value::number(0));
    inherit_keys(Value::object().with("clients", idle), base);
  }
  forget_places(base);
  for (const char* key : {"name", "about", "playground", "expect", "fault_semantics"})
    base.erase(key);
  inherit_keys(base, story);
}

}  // namespace

void copy_lab_facts(const Value& lab, Value& scenario) {
  if (refers_to_lab(scenario)) copy_declarations(lab, *scenario.find("config"));
}

void read_lab_facts(Value& scenario, const std::string& path, const Registry& registry) {
  const auto has = [&](const char* key) { return scenario.find(key) != nullptr; };
  if (has("events") && !has("protocol") && !has("system") && !has("groups"))
    complete_lab_story(scenario, path, registry);
  const Value* name = scenario.find("protocol");
  const Protocol* protocol = name != nullptr ? registry.find(name->text) : nullptr;
  if (protocol == nullptr || !protocol->runs_programs || !refers_to_lab(scenario)) return;
  const std::string file =
      std::filesystem::path(path).parent_path() / scenario.at_pointer("/config/facts")->text;
  if (std::error_code ignored; !std::filesystem::is_regular_file(file, ignored)) {
    throw InputError(path, Problem{"/config/facts", "there is no file " + file, "",
                                   "keep the scenario in its lab's folder, or correct the path"});
  }
  const Value lab = read_json(read_text_file(file, kMaxFileBytes), file);
  // The declarations are first read alone, so that their errors name the lab's file.
  Value config = Value::object();
  copy_declarations(lab, config);
  Reading reading;
  protocol->config->parse({config}, reading);
  if (!reading.clean()) throw InputError(file, reading.problems());
  copy_lab_facts(lab, scenario);
}

}  // namespace ordain
