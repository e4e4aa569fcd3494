#include "tools/report/pages/run_settings.h"

#include <set>

#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/scenario/scenario_text.h"

namespace ordain::report {
namespace {

std::string setting_text(const Value& value) {
  return replace_all(write_value_inline(value), "\"", "");
}

// A duration or a ratio has several spellings.
bool are_equal_settings(const std::string& a, const std::string& b) {
  if (a == b || (parse_duration(a) && parse_duration(a) == parse_duration(b))) return true;
  const auto left = parse_ratio(a), right = parse_ratio(b);
  return left && right && uint64_t{left->num} * right->den == uint64_t{right->num} * left->den;
}

void add_setting(const std::string& name, const Value& value, const Field* field,
                 std::vector<PageSetting>& out) {
  if (field == nullptr) return;
  if (field->nested && !value.keys.empty()) {
    for (size_t i = 0; i < value.keys.size(); ++i) {
      const std::string& key = value.keys[i].name;
      add_setting(name + "." + key, value.items[i], field->nested->find(key), out);
    }
    return;
  }
  const std::string text = setting_text(value), fallback = setting_text(field->fallback);
  if (are_equal_settings(text, fallback)) return;
  const bool has_default =
      !field->fallback.is(Value::Kind::null) && !fallback.empty() && name != "nodes";
  constexpr size_t kLongestAbout = 200;  // of a longer description, the first sentence is enough
  std::string about = field->about;
  if (about.size() > kLongestAbout) about = about.substr(0, about.find(". "));
  out.push_back({name, text, about + (has_default ? " (default " + fallback + ")" : "")});
}

// Adds the members of `object` that the table describes. Both may be null.
void add_settings(const std::string& prefix, const Value* object, const AnyTable* table,
                  std::vector<PageSetting>& out) {
  for (size_t i = 0; object != nullptr && table != nullptr && i < object->keys.size(); ++i) {
    const std::string& key = object->keys[i].name;
    add_setting(prefix + key, object->items[i], table->find(key), out);
  }
}

}  // namespace

std::vector<PageSetting> enabled_mutants(const Registry& registry, const Scenario& scenario) {
  std::vector<PageSetting> out;
  std::set<std::string> known;
  for (const ScenarioGroup& group : scenario.groups) {
    for (const MutantEntry& mutant : registry.find(group.protocol)->mutants) {
      if (is_listed(mutant.name, group.plan.mutants) && known.insert(mutant.name).second) {
        out.push_back({"mutant", mutant.name, mutant.about});
      }
    }
  }
  return out;
}

std::vector<PageSetting> changed_settings(const Registry& registry, const Scenario& scenario) {
  const Protocol& protocol = *registry.find(scenario.protocol);
  const Value& tree = scenario.tree;
  std::vector<PageSetting> out;
  if (!protocol.runs_programs) {  // Ordain generates the configuration of programs
    out.push_back({"protocol", protocol.name, protocol.about.substr(0, protocol.about.find(". "))});
    add_settings("", tree.find("config"), protocol.config.get(), out);
    for (const WorkloadEntry& workload : protocol.workloads) {
      if (workload.name != scenario.groups.back().plan.workload) continue;
      add_settings("clients.", tree.find("clients"), workload.options.get(), out);
    }
  }
  if (const std::string kinds = scenario.nodes.kinds_text(); !kinds.empty())
    out.push_back({"kinds", kinds, "the servers of each kind"});
  for (const char* key : {"nodes", "groups", "hosts", "regions", "servers", "clients", "network",
                          "disk", "machines", "clocks", "buggify", "properties"}) {
    if (tree.find(key) == nullptr) continue;
    Value value = *tree.find(key);
    for (Value& group : value.items) {
      if (group.find("mutants") != nullptr) group.erase("mutants");  // enabled_mutants() has them
    }
    add_setting(key, value, scenario_text::top_table()->find(key), out);
  }
  return out;
}

}  // namespace ordain::report
