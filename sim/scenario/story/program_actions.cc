#include "sim/scenario/story/program_actions.h"

#include <algorithm>

#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/scenario/story/story_reader.h"

namespace ordain {
namespace program_actions {
namespace {

constexpr uint64_t kLargestCount = 100;

struct Declaration {
  std::string about;
  Raw takes, example;
  std::vector<std::string> statuses{"ok"};
  bool returns_value = false;
  Duration timeout = kStoryTimeout;
};

std::shared_ptr<const AnyTable> declaration_table() {
  static const auto table =
      Table<Declaration>("action")
          .field("about", &Declaration::about, "what it does")
          .required()
          .field("takes", &Declaration::takes, "the type of its argument, and of each option")
          .required()
          .field("example", &Declaration::example, "a whole entry")
          .required()
          .field("statuses", &Declaration::statuses, "its results; the first is success")
          .field("returns_value", &Declaration::returns_value, "whether success has a value")
          .field("timeout", &Declaration::timeout, "how long a story waits for it")
          .at_least(milliseconds(1))
          .share();
  return table;
}

// Keys and values reach the driver as strings, and counts as numbers.
Value read_typed(const std::string& type, const At& at, ActionReader& in) {
  const Value& given = at.value;
  if (type == "pair") {
    if (given.keys.size() != 1) {
      in.expected(at, "one key with its value");
      return {};
    }
    in.member_key(at, 0);
    in.value(at.key(0));
    return Value::strings({given.keys[0].name, given.items[0].text});
  }
  if (type == "count") {
    const uint64_t number = parse_u64(given.text).value_or(0);
    if (number >= 1 && number <= kLargestCount) return Value::number(in.value(at));
    in.expected(at, "a number from 1 to " + std::to_string(kLargestCount));
  }
  if (type == "true" && !given.flag) in.expected(at, "true");
  if (type == "key") in.key(at);
  if (type == "value") in.value(at);
  if (type == "server") in.server(at);
  return type == "true" ? given : Value::string(given.text);
}

void check_types(const At& takes, const std::string& action, Reading& reading) {
  if (takes.value.find(action) == nullptr)
    return reading.expected(takes, "an object with the key " + to_json(action));
  for (size_t i = 0; i < takes.value.keys.size(); ++i) {
    codec::read_choice(takes.key(i), {"true", "key", "value", "pair", "count", "server"}, reading);
    const std::string& key = takes.value.keys[i].name;
    if (story_table()->find(key) != nullptr || fault_table()->find(key) != nullptr)
      reading.problem(takes.key(i), "stories already use this key", "", "choose another name");
  }
}

ActionSpec spec_of(const std::string& name, const Declaration& declared) {
  const Value& takes = *declared.takes.value;
  ActionSpec out{name, declared.about, write_value_inline(*declared.example.value)};
  out.returns = declared.returns_value ? ActionReturns::values : ActionReturns::nothing;
  out.statuses = declared.statuses;
  out.timeout = declared.timeout;
  for (size_t i = 0; i < takes.keys.size(); ++i) {
    if (takes.keys[i].name != name)
      out.options.push_back({takes.keys[i].name, "a " + takes.items[i].text});
  }
  out.read = [takes, returns = out.returns](ActionReader& in) {
    DriverRequest request{Value::object(), returns};
    for (size_t i = 0; i < takes.keys.size(); ++i) {
      if (const std::optional<At> given = in.option(takes.keys[i].name))
        request.fields.set(takes.keys[i].name, read_typed(takes.items[i].text, *given, in));
    }
    return request;
  };
  return out;
}

}  // namespace
}  // namespace program_actions

ActionList read_driver_actions(const At& at, Reading& reading) {
  ActionList out;
  if (!at.value.is(Value::Kind::object)) reading.expected(at, "an object");
  for (size_t i = 0; i < at.value.keys.size(); ++i) {
    const std::string& name = at.value.keys[i].name;
    const At action = at.key(i);
    const size_t before = reading.count();
    program_actions::Declaration declared;
    program_actions::declaration_table()->read(action, &declared, reading);
    if (reading.count() > before) continue;
    program_actions::check_types(declared.takes.at(), name, reading);
    if (declared.statuses.empty()) reading.problem(action, "an action needs at least one status");
    if (reading.count() == before) add_action(out, program_actions::spec_of(name, declared));
  }
  return out;
}

ActionList driver_actions(const Value* driver) {
  const Value* declared = driver != nullptr ? driver->find("actions") : nullptr;
  Reading reported_elsewhere;
  return declared != nullptr ? read_driver_actions({*declared}, reported_elsewhere) : ActionList{};
}

bool has_request(const Value& tree, const Protocol& protocol) {
  const Value* events = tree.find("events");
  const ActionList actions = all_actions(protocol);
  const auto is_request = [&](const Value& entry) { return action_in(entry, actions) != nullptr; };
  return events != nullptr && std::any_of(events->items.begin(), events->items.end(), is_request);
}

ActionList listed_actions(const Protocol& protocol) {
  if (!protocol.runs_programs) return all_actions(protocol);
  ActionList out = protocol.actions;
  for (const WorkloadEntry& workload : protocol.workloads) {
    for (const auto& action : workload.actions) {
      ActionSpec listed = *action;
      listed.about.insert(0, workload.name + ": ");
      add_action(out, std::move(listed));
    }
  }
  return out;
}

ActionList actions_of(const Protocol& protocol, const ClusterPlan& plan) {
  if (protocol.subject() == TestSubject::workload && plan.config) {
    const Field* field = protocol.config->find("driver");
    const Value driver = field != nullptr ? field->write(plan.config.get()) : Value();
    if (ActionList own = driver_actions(&driver); !own.empty()) return own;
  }
  ActionList out = all_actions(protocol);
  for (const WorkloadEntry& workload : protocol.workloads) {
    if (workload.name != plan.workload) continue;
    for (const auto& own : workload.actions) {
      for (auto& action : out) {
        if (action->name == own->name) action = own;
      }
    }
  }
  return out;
}

}  // namespace ordain
