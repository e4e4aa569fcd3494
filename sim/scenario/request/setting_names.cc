#include "sim/scenario/request/setting_names.h"

#include <algorithm>

#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/scenario/scenario_text.h"
#include "sim/scenario/standard_form.h"
#include "sim/scenario/systems.h"

namespace ordain {
namespace setting_lookup {
namespace {

void add_names(const AnyTable& table, const std::string& prefix, std::vector<std::string>& out) {
  for (const Field& field : table.fields()) {
    const std::string name = prefix + field.key;
    if (!is_listed(name, out)) out.push_back(name);
    if (field.nested && field.nested_as == NestedAs::object &&
        !is_listed(name, {"swarm", "explore"})) {
      add_names(*field.nested, name + ".", out);
    }
  }
}

const Protocol* protocol_after(const SettingList& settings, const Value& tree,
                               const Registry& registry) {
  Value top = Value::object();
  for (const char* key : {"system", "protocol"}) {
    if (const Value* name = tree.find(key)) top.set("protocol", *name);
  }
  for (const TreeSetting& setting : settings) {
    if (is_listed(setting.pointer, {"protocol", "/protocol"}))
      apply_setting_list(top, {{"/protocol", setting.value, setting.option}});
  }
  const Value* name = top.find("protocol");
  return name == nullptr ? nullptr : registry.find(protocol_called(registry, name->text));
}

// Puts a single value into an empty scenario, and adopts the key to which the standard form moves
// it. Returns false if that is no known key.
bool follow_standard_form(TreeSetting& setting, const std::string& pointer,
                          const Protocol& protocol, const Registry& registry) {
  Value tree = Value::object().with("protocol", Value::string(protocol.name));
  apply_setting_list(tree, {{pointer, setting.value, setting.option}});
  const Value* placed = tree.at_pointer(pointer);
  if (placed == nullptr || !placed->items.empty()) return false;
  const std::string typed = placed->text;
  std::vector<Ambiguity> unused;
  to_standard_form(tree, "", registry, unused);
  std::vector<std::string> steps;
  for (placed = &tree; !placed->keys.empty(); placed = &placed->items.back())
    steps.push_back(placed->keys.back().name);
  if (!is_listed(join(steps, "."), setting_names(&protocol))) return false;
  setting.pointer = "/" + join(steps, "/");
  if (placed->text != typed) setting.value = placed->text;
  return true;
}

std::vector<std::string> outermost_matches(const std::string& name, const Protocol* protocol) {
  const auto depth = [](const std::string& full) {
    return std::count(full.begin(), full.end(), '.');
  };
  std::vector<std::string> out;
  for (const std::string& full : setting_names(protocol)) {
    if (!full.ends_with("." + name)) continue;
    if (!out.empty() && depth(full) < depth(out.front())) out.clear();
    if (out.empty() || depth(full) == depth(out.front())) out.push_back(full);
  }
  return out;
}

// Returns false if no key has the setting's name.
bool resolve(TreeSetting& setting, const Protocol* protocol, const Registry& registry) {
  if (setting.typed.empty()) setting.typed = setting.text();
  const auto refuse = [&](const std::string& message, const std::string& advice) {
    throw InputError("", Problem{setting.option + " " + shortened(setting.typed, 80), message, "",
                                 advice, 0, setting.option});
  };
  if (!setting.value) refuse("expected KEY=VALUE", "such as nodes=3 or /network/loss=5%");
  const std::string path = "/" + replace_all(setting.pointer, ".", "/");
  const std::string name = replace_all(replace_all(setting.pointer, "/", "."), "-", "_");
  const std::string first = name.substr(0, name.find('.'));
  const auto follow = [&](const std::string& section) {
    return protocol != nullptr && name == first &&
           follow_standard_form(setting, section + pointer_step(name), *protocol, registry);
  };
  if (follow("")) return true;
  if (scenario_text::top_table()->find(first) != nullptr) {
    setting.pointer = "/" + first + path.substr(first.size() + 1);
    return true;
  }
  const std::vector<std::string> matches = outermost_matches(name, protocol);
  if (matches.size() == 1) {
    setting.pointer = "/" + replace_all(matches.front(), ".", "/");
  } else if (!matches.empty()) {
    refuse("several keys have this name", "write " + join(matches, " or "));
  }
  return !matches.empty() || follow("/config");
}

// Suggests the nearest name, or else a valid setting.
std::string advice_for(const std::string& unknown, const Protocol* protocol) {
  std::vector<std::string> known = setting_names(protocol);
  for (const std::string& full : setting_names(protocol)) {
    const std::string last = full.substr(full.rfind('.') + 1);
    if (outermost_matches(last, protocol).size() == 1) known.push_back(last);
  }
  if (std::string meant = did_you_mean(unknown, known); !meant.empty()) return meant;
  std::string out = "for example: --set network.loss=5%";
  if (protocol != nullptr && protocol->config)
    out += "; `ordain list " + protocol->name + " settings` lists the system's keys";
  return out + "; scenarios/REFERENCE.md lists all keys";
}

}  // namespace
}  // namespace setting_lookup

std::vector<std::string> setting_names(const Protocol* protocol) {
  std::vector<std::string> out;
  setting_lookup::add_names(*scenario_text::top_table(), "", out);
  if (protocol == nullptr) return out;
  if (protocol->config) setting_lookup::add_names(*protocol->config, "config.", out);
  for (const WorkloadEntry& workload : protocol->workloads) {
    if (workload.options) setting_lookup::add_names(*workload.options, "clients.", out);
  }
  return out;
}

SettingList resolve_setting_names(SettingList settings, const Value& tree,
                                  const Registry& registry) {
  for (TreeSetting& setting : settings) {
    if (setting.pointer.starts_with('/')) continue;
    const Protocol* protocol = setting_lookup::protocol_after(settings, tree, registry);
    if (setting_lookup::resolve(setting, protocol, registry)) continue;
    throw InputError(
        "", Problem{setting.option + " " + shortened(setting.typed, 80),
                    "unknown key " + describe(Value::string(setting.pointer)), "",
                    setting_lookup::advice_for(setting.pointer, protocol), 0, setting.option});
  }
  return settings;
}

}  // namespace ordain
