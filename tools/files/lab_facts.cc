#include "tools/files/lab_facts.h"

#include <filesystem>

#include "sim/base/strings.h"
#include "sim/scenario/json_reader.h"
#include "sim/scenario/scenario.h"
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

void complete_lab_story(Value& story, const std::string& path, const Registry& registry) {
  const std::string file = playground_of_lab(path);
  if (file.empty()) return;
  Value base = read_json(read_text_file(file, kMaxFileBytes), file);
  if (base.find("protocol") != nullptr) read_lab_facts(base, file, registry);
  read_scenario(base, file, registry);  // so that its errors name its own file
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
