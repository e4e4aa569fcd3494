#include "sim/scenario/story/playground.h"

#include <algorithm>

#include "sim/scenario/group_reader.h"
#include "sim/scenario/json_reader.h"
#include "sim/scenario/story/story_reader.h"

namespace ordain {
namespace {

// Three servers, or enough for one to be Byzantine if the protocol tolerates that.
uint32_t playground_servers(const Protocol& protocol) {
  const uint32_t wanted = std::max(3U, protocol.tolerates.byzantine.one_in + 1);
  return std::clamp(wanted, protocol.min_servers, protocol.max_servers);
}

}  // namespace

std::shared_ptr<const AnyTable> playground_table() {
  using Text = PlaygroundText;
  const auto type = [](const char* name) {
    return Value::object().with("type", Value::string(name));
  };
  static const auto setting =
      Table<Text::Setting>("playground setting")
          .field("name", &Text::Setting::name, "its label")
          .required()
          .field("set", &Text::Setting::pointer,
                 "a pointer as in `--set`; one below `/network` applies without a restart")
          .required()
          .field("choices", &Text::Setting::choices, "the values to choose from")
          .with_schema(type("object"), "object: a label and its value")
          .required()
          .share();
  static const auto table =
      Table<Text>("playground")
          .field("actions", &Text::actions,
                 "an example entry for each button; the cluster is built as for a story of these, "
                 "in which `last` is the last server")
          .with_schema(type("array"), "list of actions")
          .field("spare", &Text::spare,
                 "if this is the last server, `last` is the one before it; in `actions`, `spare` "
                 "is always the last")
          .field("keys", &Text::keys, "the first keys, in their order")
          .objects("settings", &Text::settings, setting, "the settings that the explorer offers")
          .field("bugs", &Text::bugs, "the mutants that the explorer offers")
          .with_schema(type("array"), "list of names")
          .field("speed", &Text::speed, "the virtual time that the explorer shows in a second")
          .at_least(microseconds(1))
          .share();
  return table;
}

PlaygroundText read_playground(const Value& playground, const Protocol& protocol, uint32_t servers,
                               Reading& reading) {
  PlaygroundText out;
  playground_table()->read({playground, nullptr, "/playground"}, &out, reading);
  if (out.actions.value != nullptr) out.offered = *out.actions.value;
  const std::string last = "n" + std::to_string(servers);
  const std::string last_member = last == out.spare ? "n" + std::to_string(servers - 1) : last;
  for (Value& entry : out.offered.items) {
    for (Value& argument : entry.items) {
      if (argument.text == "last") argument.text = last_member;
      if (argument.text == "spare" && !out.spare.empty()) argument.text = last;
    }
  }
  for (const PlaygroundText::Setting& setting : out.settings) {
    if (setting.choices.value != nullptr && setting.choices.value->keys.empty())
      reading.expected(setting.choices.at(), R"(labels with values, such as {"three": 3})");
  }
  if (out.bugs.value == nullptr || !codec::is_list(out.bugs.at(), reading)) return out;
  const At bugs = out.bugs.at();
  for (size_t i = 0; i < bugs.value.items.size(); ++i) {
    out.mutants.push_back(known_entry(bugs.element(i), bugs.value.items[i].text, protocol.mutants,
                                      "mutant", protocol.name, reading));
  }
  return out;
}

std::vector<Value> example_entries(const Protocol& protocol) {
  return example_entries(all_actions(protocol));
}

std::vector<Value> example_entries(const ActionList& actions) {
  std::vector<Value> out;
  for (const auto& action : actions) {
    try {
      Value entry = read_json(action->example, action->name);
      if (entry.find(action->name) == nullptr) continue;
      entry.erase("expect");
      if (action->performer == Performer::client) entry.erase("to");
      out.push_back(std::move(entry));
    } catch (const InputError&) {  // an example may be prose
    }
  }
  return out;
}

Value default_playground(const std::string& protocol, const Registry& registry) {
  Value out = read_json(R"({"name": "", "about": "", "protocol": "", "nodes": 3,
      "network": {"delay": "10ms", "loss": "0%"}, "expect": {"blocked": true},
      "playground": {"actions": [], "bugs": [], "settings": [
        {"name": "Loss", "set": "/network/loss",
         "choices": {"none": "0%", "10%": "10%", "30%": "30%"}}]}})",
                        protocol);
  out.set("name", Value::string(protocol));
  out.set("protocol", Value::string(protocol));
  if (const Protocol* known = registry.find(protocol))
    out.set("nodes", Value::number(playground_servers(*known)));
  const Protocol& found = *registry.find(read_scenario(out, protocol, registry).protocol);
  out.set("about", Value::string(found.about));
  const auto accepts = [&](const std::string& setting) {
    try {
      read_scenario(out, protocol, registry, {setting});
      return true;
    } catch (const InputError&) {
      return false;
    }
  };
  Value& controls = *out.find("playground");
  for (Value& entry : example_entries(found)) {
    if (accepts("/playground/actions/-=" + write_value_inline(entry)))
      controls.find("actions")->items.push_back(std::move(entry));
  }
  for (const MutantEntry& mutant : found.mutants) {
    if (accepts("/mutants/-=" + mutant.name))
      controls.find("bugs")->items.push_back(Value::string(mutant.name));
  }
  const std::string clients = R"({"count": 2, "operations": 20})";
  if (controls.find("actions")->items.empty() && accepts("/clients=" + clients))
    out.set("clients", read_json(clients, protocol));
  return out;
}

void adopt_entered_input(Value& tree, const Protocol& protocol) {
  Value* offered = tree.find("playground")->find("actions");
  const Value* events = tree.find("events");
  if (offered == nullptr || events == nullptr) return;
  for (const auto& action : all_actions(protocol)) {
    const auto has_input = [&](const Value& entry) {
      return entry.find(action->name) != nullptr && entry.find(action->input) != nullptr;
    };
    const auto from = std::find_if(events->items.begin(), events->items.end(), has_input);
    const auto to = std::find_if(offered->items.begin(), offered->items.end(), has_input);
    if (from != events->items.end() && to != offered->items.end())
      to->set(action->input, *from->find(action->input));
  }
}

Value without_spare(Value tree) {
  const Value* spare = tree.at_pointer("/playground/spare");
  if (spare == nullptr || spare->text.empty()) return tree;
  const std::string size = spare->text.substr(1);
  if (Value* nodes = tree.find("nodes"); nodes != nullptr && nodes->text == size)
    nodes->text = std::to_string(parse_u64(size).value_or(1) - 1);
  Value& controls = *tree.find("playground");
  controls.erase("spare");
  for (Value& list : controls.items) {
    for (Value& control : list.items) {
      for (Value& member : control.items) {
        if (member.text == "spare") member.text = "last";
      }
      Value* choices = control.find("choices");
      for (size_t i = 0; choices != nullptr && i < choices->keys.size(); ++i) {
        if (choices->items[i].text == size) choices->erase(std::string(choices->keys[i].name));
      }
    }
  }
  return tree;
}

}  // namespace ordain
