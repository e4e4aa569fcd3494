#include "sim/scenario/swarm/setting_times.h"

#include <algorithm>

#include "sim/base/quirks/simulator.h"
#include "sim/base/text.h"
#include "sim/check/by_node.h"

namespace ordain {
namespace {

enum class Settings : uint8_t { time_scales, all };

// Finds the settings that may hold times, in their order.
class SettingWalk {
 public:
  using Visit = std::function<void(const std::string& parent, const Field&, const Value&)>;

  SettingWalk(const Scenario& scenario, Settings which, Visit visit)
      : scenario_(scenario), tree_(scenario.tree), which_(which), visit_(std::move(visit)) {}

  void add_groups(const Registry& registry) {
    for (const ScenarioGroup& group : scenario_.groups) {
      const Protocol& protocol = *registry.find(group.protocol);
      if (!protocol.runs_programs) add_group(group, protocol);
    }
  }

 private:
  void add_group(const ScenarioGroup& group, const Protocol& protocol) {
    add_struct(protocol.config.get(), group.plan.config.get(), place_of(group, "/config"));
    for (const ServerConfig& own : group.server_configs) {
      add_struct(protocol.config.get(), own.config.get(),
                 "/servers/" + name_of(NodeId(own.servers.front())));
    }
    for (const WorkloadEntry& workload : protocol.workloads) {
      if (group.plan.clients == 0 || workload.name != group.plan.workload) continue;
      add_struct(workload.options.get(), group.plan.workload_config.get(),
                 place_of(group, "/clients"));
    }
  }

  // One entry, such as "shard", may describe the groups "shard1", "shard2" and so on.
  std::string place_of(const ScenarioGroup& group, const char* key) const {
    const std::string stem = group.name.substr(0, group.name.find_last_not_of("0123456789") + 1);
    for (const std::string& name : {group.name, stem}) {
      const std::string entry = "/groups" + pointer_step(name);
      if (!name.empty() && tree_.at_pointer(entry) != nullptr) return entry + key;
    }
    return key;
  }

  void add_struct(const AnyTable* table, const void* object, const std::string& pointer) {
    if (table != nullptr) add_fields(*table, object, tree_.at_pointer(pointer), pointer);
  }

  // Lists and optional objects cannot be read back from the struct, so they come from `written`.
  void add_fields(const AnyTable& table, const void* object, const Value* written,
                  const std::string& pointer) {
    for (const Field& field : table.fields()) {
      if (!may_hold_time(field)) continue;
      const Value* own = written != nullptr ? written->find(field.key) : nullptr;
      if (field.nested && own != nullptr) {
        add_nested(*field.nested, *own, pointer + pointer_step(field.key));
      }
      if (!field.write) continue;
      const Value& stated = own != nullptr ? *own : field.fallback;
      const Value value = object != nullptr ? field.write(object) : stated;
      if (field.nested) {
        add_nested(*field.nested, value, pointer + pointer_step(field.key));
      } else {
        visit_(pointer, field, value);
      }
    }
  }

  void add_nested(const AnyTable& table, const Value& value, const std::string& pointer) {
    if (!value.is(Value::Kind::array)) return add_fields(table, nullptr, &value, pointer);
    for (size_t i = 0; i < value.items.size(); ++i)
      add_fields(table, nullptr, &value.items[i], pointer + "/" + std::to_string(i));
  }

  bool may_hold_time(const Field& field) const {
    if (field.fallback.is(Value::Kind::number) || field.fallback.is(Value::Kind::boolean))
      return false;
    return (field.is_time_scale || which_ == Settings::all) &&
           field.words != Codec<std::string>::words();
  }

  const Scenario& scenario_;
  const Value& tree_;
  Settings which_;
  Visit visit_;
};

// Returns the longest time under any key that ends with `suffix`, at any depth.
Duration longest_time_under(const Value* tree, std::string_view suffix) {
  Duration out;
  for (size_t i = 0; tree != nullptr && i < tree->items.size(); ++i) {
    const Value* item = &tree->items[i];
    const bool matches = !tree->keys.empty() && tree->keys[i].name.ends_with(suffix);
    out = std::max(out, matches ? longest_time_in(item) : longest_time_under(item, suffix));
  }
  return out;
}

}  // namespace

Duration longest_time_in(const Value* tree) {
  if (tree == nullptr) return {};
  Duration out = tree->text.empty() ? Duration{} : parse_duration(tree->text).value_or(Duration{});
  for (const Value& item : tree->items) out = std::max(out, longest_time_in(&item));
  return out;
}

std::vector<SettingTime> setting_times(const Scenario& scenario, const Registry& registry,
                                       Duration above) {
  if (scenario.rules().has(quirk::settings_are_no_waits)) return {};
  std::vector<SettingTime> out;
  const auto add = [&](const std::string& parent, const Field& field, const Value& value) {
    const Duration length = longest_time_in(&value);
    if (length <= above) return;
    const auto place = std::find_if(
        out.begin(), out.end(), [&](const SettingTime& known) { return known.length >= length; });
    if (place == out.end() || place->length > length)  // of equal times, the first stays
      out.insert(place, {parent + pointer_step(field.key), length});
  };
  SettingWalk(scenario, Settings::time_scales, add).add_groups(registry);
  return out;
}

std::vector<DurationSetting> duration_settings(const Scenario& scenario, const Registry& registry) {
  std::vector<DurationSetting> out;
  const auto add = [&](const std::string& parent, const Field& field, const Value& value) {
    const bool is_range = value.is(Value::Kind::array) && value.items.size() == 2;
    const auto low = parse_duration((is_range ? value.items.front() : value).text);
    const auto high = parse_duration((is_range ? value.items.back() : value).text);
    const std::string pointer = parent + pointer_step(field.key);
    const auto is_same = [&](const DurationSetting& known) { return known.pointer == pointer; };
    if (!low || !high || high->ns <= 0 || std::any_of(out.begin(), out.end(), is_same)) return;
    out.push_back({pointer, *low, *high, is_range, field.is_time_scale});
  };
  SettingWalk(scenario, Settings::all, add).add_groups(registry);
  return out;
}

const SettingTime* setting_beyond_faults(const Scenario& scenario) {
  if (scenario.long_settings.empty()) return nullptr;
  const Value* swarm = scenario.tree.find("swarm");
  const Duration run = std::max(scenario.duration, longest_time_under(swarm, "/duration"));
  Duration fault;
  for (const Value* rules : {swarm, scenario.tree.find("faults")}) {
    for (const char* key : {"for", "by"}) fault = std::max(fault, longest_time_under(rules, key));
  }
  for (const FaultRule& rule : scenario.faults) {
    if (rule.action.lasts() && rule.for_high.ns == 0) fault = run;
  }
  for (const SettingTime& time : scenario.long_settings) {
    if (time.length >= std::min(fault, run)) return &time;
  }
  return nullptr;
}

}  // namespace ordain
