#include "sim/scenario/standard_form.h"

#include <algorithm>

#include "sim/base/strings.h"
#include "sim/base/typed_number.h"
#include "sim/base/utf8.h"
#include "sim/fault/fault_table.h"
#include "sim/scenario/action_text.h"
#include "sim/scenario/config_tables.h"
#include "sim/scenario/fault_reader.h"
#include "sim/scenario/request/tree_edits.h"
#include "sim/scenario/scenario_text.h"
#include "sim/scenario/story/playground.h"
#include "sim/scenario/story/program_actions.h"
#include "sim/scenario/story/story_intervention.h"
#include "sim/scenario/story/story_reader.h"
#include "sim/scenario/systems.h"

namespace ordain {
namespace standard_form {
namespace {

using tree_edits::add, tree_edits::move_into, tree_edits::move_units_to_values,
    tree_edits::rename_key, tree_edits::wrap;
using Kind = Value::Kind;

bool has(const Value& object, std::string_view key) { return object.find(key) != nullptr; }

Value* member(Value& object, std::string_view key, Kind kind) {
  Value* found = object.find(key);
  return found != nullptr && found->is(kind) ? found : nullptr;
}

bool has_unknown_key(const Value& object, const AnyTable& table) {
  return std::any_of(object.keys.begin(), object.keys.end(),
                     [&](const Key& key) { return table.find(key.name) == nullptr; });
}

std::optional<Duration> time_at(const Value& object, std::string_view key) {
  const Value* found = object.find(key);
  if (found == nullptr) return std::nullopt;
  return found->text == "0" ? Duration{} : parse_duration(found->text);
}

void rename_link_keys(Value& link) {
  move_units_to_values(link);
  rename_key(link, {"latency"}, "delay");
  rename_key(link, {"drop", "drop_rate", "loss_rate", "packet_loss", "message_loss"}, "loss");
  rename_key(link, {"duplication", "duplicate_rate"}, "duplicate");
}

void rewrite_times(Value& fault) {
  rename_key(fault, {"time", "start"}, has(fault, "every") ? "from" : "at");
  if (has(fault, "every")) return;  // "duration" could be that of the series
  rename_key(fault, {"duration"}, "for");
  if (!has(fault, "when") && time_at(fault, "from")) rename_key(fault, {"from"}, "at");
  for (const char* key : {"until", "end", "to"}) {
    const std::optional<Duration> start = time_at(fault, "at"), end = time_at(fault, key);
    if (!start || !end || start->ns < 0 || *end <= *start) continue;
    if (has(fault, "for") || has(fault, "after")) return;
    fault.find(key)->text = format_duration(*end - *start);
    rename_key(fault, {key}, "for");
  }
}

// Moves the fault's members that are settings of the action into the action's object.
void gather_settings(Value& fault, const Field& action) {
  for (const Field& setting : action.nested->fields()) {
    const bool is_time = setting.key == "from" && has(fault, "every") && time_at(fault, "from");
    if (!is_time) move_into(fault, setting.key, action.key);
  }
}

// Returns whether "drop", "duplicate" or "delay" is a ratio or a time, and not a choice of
// messages.
bool is_link_setting(const Value& fault, std::string_view key) {
  const Value* value = fault.find(key);
  if (value == nullptr || !is_listed(key, {"drop", "duplicate", "delay"})) return false;
  if (value->items.empty()) return value->text.find_first_of("0123456789.-") == 0;
  const auto selects = [](const Key& inner) {
    return is_listed(inner.name, {"message", "type", "from", "to", "by"});
  };
  return key == "delay" && std::none_of(value->keys.begin(), value->keys.end(), selects);
}

// Turns {"drop": "Accept", "to": "n3"} and {"delay": "1s", "message": "Accept"} into one object.
void rewrite_message_fault(Value& fault, const std::string& action) {
  for (const char* key : {"type", "kind", "action"}) {
    const Value* named = fault.find(key);
    if (named == nullptr || named->text != action || !has(fault, "message")) continue;
    if (!has(fault, action)) add(fault, action, Value::object(), named->place);
    fault.erase(key);
  }
  Value* value = fault.find(action);
  if (value == nullptr) return;
  if (is_link_setting(fault, action)) {
    if (!has(fault, "message")) return;
    wrap(*value, action == "delay" ? "by" : "chance");
  } else if (value->is(Kind::string)) {
    wrap(*value, "message");
  }
  rename_key(*value, {"type"}, "message");
  rename_key(*value, {"count", "times"}, "first");
  rename_key(fault, {"count", has(fault, "every") ? "count" : "times"}, "first");
  gather_settings(fault, *fault_table()->find(action));
}

// Turns {"type": ACTION, ...} into {ACTION: ...}.
void rewrite_type(Value& fault, std::string_view key) {
  const Value* named = member(fault, key, Kind::string);
  if (named == nullptr) return;
  const std::string type = named->text == "recover" ? "restart" : named->text;
  const Place place = named->place;
  const Field* action = fault_table()->find(type);
  const FaultRow* row = find_fault_row(type);
  if (type == "loss" || type == "drop" || type == "duplicate") {
    rename_key(fault, {"rate", "probability"}, type);
    if (type == "drop" && !has(fault, type) && has(fault, "to")) {
      add(fault, type, Value::string("100%"), place);
    }
  } else if (type == "partition") {
    for (const char* shape : {"groups", "isolate", "bridge"}) move_into(fault, shape, type);
    rename_key(fault, {"node", "target"}, type);  // the loader then asks for a shape
  } else if (row != nullptr && blank_fault(row->kind).target() == nullptr) {
    if (!has(fault, type)) add(fault, type, Value::string("all"), place);
  } else if (action != nullptr && action->nested && !is_link_setting(fault, type)) {
    rename_key(fault, {"node", "nodes"}, "target");
    gather_settings(fault, *action);
  } else if (action != nullptr || type == "isolate") {
    rename_key(fault, {"node", "nodes", "target"}, type);
  }
  if (type != key && has(fault, type)) fault.erase(key);
}

// Turns {"loss": "5%", "to": "n1"} into a link fault, unless the fault has another action.
void rewrite_link_fault(Value& fault) {
  static const std::vector<std::string> actions = action_table().keys();
  const auto is_given = [&](const std::string& key) {
    return has(fault, key) && !is_link_setting(fault, key);
  };
  if (std::any_of(actions.begin(), actions.end(), is_given)) return;
  rename_link_keys(fault);
  if (has(fault, "loss") || has(fault, "delay") || has(fault, "duplicate")) {
    gather_settings(fault, *fault_table()->find("link"));
  }
}

// Returns the keys beside "when" that the trigger could own.
std::vector<std::string> trigger_keys(const Value& fault) {
  const Value* when = fault.find("when");
  if (when == nullptr || time_at(fault, "when")) return {};
  std::vector<std::string> keys{"times", "nth", "where"};
  if (when->is(Kind::object) && !has(*when, "fact")) keys.insert(keys.end(), {"from", "to"});
  std::erase_if(keys, [&](const std::string& key) { return !has(fault, key) || has(*when, key); });
  return keys;
}

// Returns the kinds that select a protocol's messages.
std::vector<std::string> selecting_faults() {
  std::vector<std::string> out;
  for (const FaultRow& row : fault_rows()) {
    if (row.selects && row.support.protocols) out.emplace_back(row.text.name);
  }
  return out;
}

void rewrite_fault(Value& fault) {
  static const std::vector<std::string> selecting = selecting_faults();
  const auto is_given = [&](const std::string& key) { return has(fault, key); };
  if (has(fault, "from") || std::any_of(selecting.begin(), selecting.end(), is_given) ||
      has_unknown_key(fault, *fault_table())) {
    move_units_to_values(fault);
    rewrite_times(fault);
    for (const std::string& action : selecting) rewrite_message_fault(fault, action);
    for (const char* key : {"type", "kind", "action"}) rewrite_type(fault, key);
    rename_key(fault, {"recover"}, "restart");
    move_into(fault, "isolate", "partition");
    rewrite_link_fault(fault);
  }
  if (Value* link = fault.find("link")) rename_link_keys(*link);
  if (Value* when = member(fault, "when", Kind::string)) {
    time_at(fault, "when") ? rename_key(fault, {"when"}, "at") : wrap(*when, "fact");
  }
  if (Value* when = fault.find("when")) {
    rename_key(*when, {"send", "sends"}, "sent");
    rename_key(*when, {"receive", "receives", "delivered"}, "received");
  }
  if (Value* heal = member(fault, "heal", Kind::boolean); heal != nullptr && heal->flag) {
    *heal = Value::string("all");
  }
  Value* sides = member(fault, "partition", Kind::array);
  if (sides != nullptr && sides->items.size() > 1 && sides->items[0].is(Kind::array)) {
    wrap(*sides, "groups");
  }
}

// Returns `"owner": {..., "key": value}`.
std::string form(const std::string& owner, const std::string& key, const std::string& value) {
  return '"' + owner + "\": {..., \"" + key + "\": " + value + "}";
}

// Entries that name one of the `actions` are left as they are.
void rewrite_faults(Value* list, const std::string& pointer, std::vector<Ambiguity>& ambiguities,
                    const ActionList& actions = {}) {
  for (size_t i = 0; list != nullptr && i < list->items.size(); ++i) {
    Value& fault = list->items[i];
    if (action_in(fault, actions) != nullptr || intervention_in(fault) != nullptr) continue;
    const auto note = [&](const std::string& message, const std::string& forms) {
      ambiguities.push_back({pointer + std::to_string(i), fault.place, message, forms});
    };
    for (const char* action : {"drop", "duplicate"}) {
      const Value* amount = member(fault, action, Kind::number);
      if (amount == nullptr || amount->text != "1" || !has(fault, "message")) continue;
      note('"' + std::string(action) + "\": 1 could mean one message or all",
           form(action, "first", "1") + " or " + form(action, "chance", "\"100%\""));
    }
    const std::vector<std::string> shared = trigger_keys(fault);
    rewrite_fault(fault);
    for (const std::string& key : shared) {
      const std::string moved = key == "times" ? "first" : key;
      for (size_t k = 0; !has(fault, key) && k < fault.keys.size(); ++k) {
        const Value* value = fault.items[k].find(moved);
        if (value == nullptr) continue;
        const std::string text = write_value_inline(*value);
        note('"' + key + "\" could belong to the trigger or to the action",
             form("when", key, text) + " or " + form(fault.keys[k].name, moved, text));
      }
    }
  }
}

bool is_workload_key(const Protocol& protocol, std::string_view key) {
  return std::any_of(protocol.workloads.begin(), protocol.workloads.end(), [&](const auto& each) {
    return each.options && each.options->find(key) != nullptr;
  });
}

// Returns whether "faults" accepts the entry. There, a fault on messages needs no trigger.
bool is_independent_fault(Value entry) {
  if (intervention_in(entry) != nullptr) return false;
  rewrite_fault(entry);
  if (!has_fault(entry)) return false;
  if (has_trigger(entry)) return true;
  if (const Value* hold = entry.find("hold")) {
    return std::any_of(hold->keys.begin(), hold->keys.end(),
                       [](const Key& key) { return key.name != "from" && key.name != "to"; });
  }
  return has(entry, "drop") || has(entry, "delay") || has(entry, "duplicate") ||
         has(entry, "reset");
}

ActionList actions_in_tree(const Value& tree, const Protocol& protocol) {
  ActionList own = driver_actions(tree.at_pointer("/config/driver"));
  return own.empty() ? all_actions(protocol) : own;
}

// Released scenarios use "events" for a protocol's own key, or as a synonym of "faults".
void rewrite_events(Value& tree, const Protocol& protocol, std::vector<Ambiguity>& ambiguities) {
  if (protocol.config && protocol.config->find("events") != nullptr) {
    move_into(tree, "events", "config");
  } else if (is_workload_key(protocol, "events")) {
    move_into(tree, "events", "clients");
  }
  Value* list = member(tree, "events", Kind::array);
  if (list == nullptr) return;
  if (!has(tree, "faults") && !has(tree, "playground") &&
      std::all_of(list->items.begin(), list->items.end(), is_independent_fault)) {
    return rename_key(tree, {"events"}, "faults");
  }
  rewrite_faults(list, "/events/", ambiguities, actions_in_tree(tree, protocol));
}

void rename_operations(Value& object, const Protocol& protocol) {
  for (const char* key : {"ops", "requests", "transactions"}) {
    if (member(object, key, Kind::number) != nullptr && !is_workload_key(protocol, key)) {
      rename_key(object, {key}, "operations");
    }
  }
}

// Moves each top-level key that exactly one section knows into that section.
void move_to_sections(Value& tree, const Protocol& protocol) {
  const std::vector<Key> keys = tree.keys;
  for (const auto& [key, place] : keys) {
    if (scenario_text::top_table()->find(key) != nullptr) continue;
    std::vector<std::string_view> sections;
    if (protocol.config && protocol.config->find(key) != nullptr) sections.emplace_back("config");
    if (link_table()->find(key) != nullptr) sections.emplace_back("network");
    if (key == "workload" || key == "operations" || is_workload_key(protocol, key)) {
      sections.emplace_back("clients");
    }
    // A top-level "timeout" is more likely meant for the whole run.
    if (sections.size() == 1 && key != "timeout") move_into(tree, key, sections.front());
  }
}

// A job has one more node than workers: its master or driver.
void count_workers(Value& tree) {
  for (const char* key : {"workers", "executors"}) {
    Value* workers = member(tree, key, Kind::number);
    const auto count = workers != nullptr ? parse_count(workers->text) : std::nullopt;
    if (!count || has(tree, "nodes")) continue;
    workers->text = std::to_string(*count + 1);
    rename_key(tree, {key}, "nodes");
  }
}

void rewrite_top_keys(Value& tree, const Protocol& protocol) {
  if (member(tree, "workload", Kind::object) != nullptr && !has(tree, "clients")) {
    rename_key(tree, {"workload"}, "clients");
    rename_key(*tree.find("clients"), {"clients"}, "count");
  }
  move_to_sections(tree, protocol);  // a protocol's own keys take precedence over synonyms
  if (protocol.name == "mapreduce" || protocol.name == "rdd") count_workers(tree);
  rename_key(tree, {"num_nodes", "node_count", "participants"}, "nodes");
  rename_key(tree, {"failures"}, "faults");
  rename_key(tree, {"description"}, "about");
  rename_link_keys(tree);
  rename_operations(tree, protocol);
  move_to_sections(tree, protocol);
}

// Accepts the other common names of bundled systems' settings.
void rewrite_config(Value& config, const Protocol& protocol) {
  const auto rename = [&](std::string_view synonym, std::string_view key) {
    if (protocol.config->find(synonym) == nullptr && protocol.config->find(key) != nullptr) {
      rename_key(config, {synonym}, key);
    }
  };
  if (protocol.name == "mapreduce") {
    rename("reducers", "reduces");
  } else if (protocol.name == "ring_store") {
    for (const char* key : {"vnodes", "virtual_nodes"}) rename(key, "tokens");
    for (const char* key : {"replicas", "replication_factor"}) rename(key, "n");
    rename("read_quorum", "r");
    rename("write_quorum", "w");
  }
}

void add_name(Value& tree, std::string_view source) {
  source.remove_prefix(source.rfind('/') + 1);
  if (source.ends_with(".json")) source = source.substr(0, source.rfind('.'));
  tree.keys.insert(tree.keys.begin(), {"name", tree.place});
  tree.items.insert(tree.items.begin(),
                    Value::string(source.empty() ? "scenario" : to_valid_utf8(source)));
}

// Replaces an alias, such as "2pc", with the protocol's name. Returns null for an unknown one.
const Protocol* resolve_protocol(Value& tree, const Registry& registry) {
  Value* name = member(tree, "protocol", Kind::string);
  if (name == nullptr) return nullptr;
  const Protocol* protocol = registry.find(protocol_called(registry, name->text));
  if (protocol != nullptr) name->text = protocol->name;
  return protocol;
}

void resolve_inner_protocols(Value& tree, const Registry& registry) {
  if (Value* groups = tree.find("groups")) {
    for (Value& group : groups->items) resolve_protocol(group, registry);
  }
  if (Value* configs = tree.find("configs")) {
    for (Key& key : configs->keys) {
      const std::string name = protocol_called(registry, key.name);
      if (!name.empty() && !has(*configs, name)) key.name = name;
    }
  }
}

void rewrite(Value& tree, const Registry& registry, std::vector<Ambiguity>& ambiguities) {
  rename_key(tree, {"system"}, "protocol");
  resolve_inner_protocols(tree, registry);
  if (member(tree, "servers", Kind::number) != nullptr) rename_key(tree, {"servers"}, "nodes");
  if (const Protocol* protocol = resolve_protocol(tree, registry)) {
    Value* count = member(tree, "clients", Kind::number);
    if (count != nullptr && !protocol->workloads.empty()) wrap(*count, "count");
    if (has(tree, "playground") && !has(tree, "events"))
      add(tree, "events", Value::array(), tree.place);
    if (has(tree, "events")) rewrite_events(tree, *protocol, ambiguities);
    if (has(tree, "playground")) adopt_entered_input(tree, *protocol);
    if (Value* added = tree.find("continuation")) {
      rewrite_faults(member(*added, "events", Kind::array), "/continuation/events/", ambiguities,
                     actions_in_tree(tree, *protocol));
    }
    if (has_unknown_key(tree, *scenario_text::top_table())) rewrite_top_keys(tree, *protocol);
    if (Value* clients = tree.find("clients")) rename_operations(*clients, *protocol);
    Value* config = tree.find("config");
    if (config != nullptr && protocol->config) rewrite_config(*config, *protocol);
  }
  Value* expect = member(tree, "expect", Kind::string);
  if (expect != nullptr && is_listed(expect->text, {"pass", "violation"})) wrap(*expect, "verdict");
  if (Value* version = member(tree, "fault_semantics", Kind::number)) version->kind = Kind::string;
  if (Value* network = tree.find("network")) rename_link_keys(*network);
  rewrite_faults(member(tree, "faults", Kind::array), "/faults/", ambiguities);
  if (Value* swarm = tree.find("swarm"))
    rewrite_faults(member(*swarm, "faults", Kind::array), "/swarm/faults/", ambiguities);
}

}  // namespace
}  // namespace standard_form

void to_standard_form(Value& tree, std::string_view source, const Registry& registry,
                      std::vector<Ambiguity>& ambiguities) {
  if (tree.find("name") == nullptr) standard_form::add_name(tree, source);
  standard_form::rewrite(tree, registry, ambiguities);
}

std::vector<Problem> ambiguity_warnings(const Value& tree, const SettingList& settings,
                                        const std::vector<Ambiguity>& ambiguities) {
  if (ambiguities.empty()) return {};
  Reading reading = reading_with(settings);
  for (const auto& [pointer, place, message, forms] : ambiguities) {
    const Value* fault = tree.at_pointer(pointer);
    if (fault != nullptr && fault->place.line == place.line &&
        fault->place.column == place.column) {
      reading.problem(place, pointer, message, "",
                      "write " + forms + " (this run uses the second)");
    }
  }
  return reading.problems();
}

EngineRules rules_of_tree(const Value& tree) {
  const Value* version = tree.find("fault_semantics");
  return version != nullptr ? EngineRules::of_engine(version->text) : EngineRules();
}

}  // namespace ordain
