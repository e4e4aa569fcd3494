#include "tools/files/lab_facts.h"

#include <filesystem>

#include "sim/scenario/json_reader.h"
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

}  // namespace

void copy_lab_facts(const Value& lab, Value& scenario) {
  if (refers_to_lab(scenario)) copy_declarations(lab, *scenario.find("config"));
}

void read_lab_facts(Value& scenario, const std::string& path, const Registry& registry) {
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
