#include "sim/scenario/swarm/setting_times.h"

#include <algorithm>

#include "sim/base/quirks/simulator.h"
#include "sim/base/text.h"
#include "sim/check/by_node.h"

namespace ordain {
namespace {

class SettingTimes {
 public:
  SettingTimes(const Value& tree, Duration above) : tree_(tree), above_(above) {}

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

  std::vector<SettingTime> take() { return std::move(times_); }

 private:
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
      } else if (const Duration length = longest_time_in(&value); length > above_) {
        add({pointer + pointer_step(field.key), length});
      }
    }
  }

  void add_nested(const AnyTable& table, const Value& value, const std::string& pointer) {
    if (!value.is(Value::Kind::array)) return add_fields(table, nullptr, &value, pointer);
    for (size_t i = 0; i < value.items.size(); ++i)
      add_fields(table, nullptr, &value.items[i], pointer + "/" + std::to_string(i));
  }

  static bool may_hold_time(const Field& field) {
    if (field.fallback.is(Value::Kind::number) || field.fallback.is(Value::Kind::boolean))
      return false;
    return field.is_time_scale && field.words != Codec<std::string>::words();
  }

  // Of equal times, it keeps the first.
  void add(SettingTime time) {
    const auto place = std::find_if(times_.begin(), times_.end(), [&](const SettingTime& known) {
      return known.length >= time.length;
    });
    if (place == times_.end() || place->length > time.length) times_.insert(place, std::move(time));
  }

  const Value& tree_;
  Duration above_;
  std::vector<SettingTime> times_;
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
  SettingTimes times(scenario.tree, above);
  for (const ScenarioGroup& group : scenario.groups) {
    const Protocol& protocol = *registry.find(group.protocol);
    if (!protocol.runs_programs) times.add_group(group, protocol);
  }
  return times.take();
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
