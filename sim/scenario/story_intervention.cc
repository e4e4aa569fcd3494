#include "sim/scenario/story_intervention.h"

#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/run/export/names.h"
#include "sim/scenario/story_action.h"
#include "sim/world/program_timers.h"

namespace ordain {
namespace {

NodeId read_named_node(const At& at, const std::vector<NamedNode>& nodes, Reading& reading) {
  const std::string& name = at.value.text;
  for (uint32_t i = 0; i < nodes.size(); ++i) {
    if (nodes[i].name == name) return NodeId(i);
  }
  reading.problem(at, "expected a node, got " + describe(at.value), reading.allowed_nodes(),
                  reading.suggest(name, names_of(nodes)));
  return kNoNode;
}

Intervention read_fired_timer(const At& at, const At& timer, const std::vector<NamedNode>& nodes,
                              Reading& reading) {
  Intervention out;
  out.timer = timer.value.text;
  if (const Value* node = at.value.find("node")) {
    out.node = read_named_node({*node, &at, "/node"}, nodes, reading);
  } else {
    reading.problem(at, R"("fire" needs "node")", R"({"fire": "election", "node": "n1"})");
  }
  if (out.node.valid() && !nodes[out.node.value].has_program_timers) {
    codec::read_choice(timer, nodes[out.node.value].timers, reading);
  } else if (!timer.value.is(Value::Kind::string)) {
    reading.expected(timer, "a timer's name");
  }
  if (const Value* key = at.value.find("key")) {
    out.number = parse_u64(key->text);
    if (!out.number) reading.expected({*key, &at, "/key"}, "a whole number");
  }
  return out;
}

}  // namespace

std::vector<NamedNode> named_nodes(const Scenario& scenario, const Registry& registry) {
  const Cast cast = make_cast(make_run_spec(scenario, registry));
  std::vector<NamedNode> out;
  for (const auto& table : cast.tables) {
    const NodeKind kind = node_kind(*table);
    for (uint32_t i = 0; i < kind.count; ++i) {
      out.push_back({cast.groups.name(NodeId(static_cast<uint32_t>(out.size()))), kind.timers,
                     ProgramTimers::of(*table) != nullptr});
    }
  }
  return out;
}

const char* intervention_in(const Value& entry) {
  for (const char* key : {"fire", "restore", "cancel"}) {
    if (entry.find(key) != nullptr) return key;
  }
  for (const char* key : {"drop", "hold", "release"}) {
    const Value* name = entry.find(key);
    if (name != nullptr && name->text.find('#', name->text.find('>')) != std::string::npos)
      return key;
  }
  const Value* end = entry.find("end");  // in a fault, it is a time
  return end != nullptr && end->is(Value::Kind::string) && !parse_duration(end->text) ? "end"
                                                                                      : nullptr;
}

bool is_link(const At& at, Reading& reading) {
  const Value& link = at.value;
  const bool has_ends =
      link.keys.empty() || (link.find("from") != nullptr && link.find("to") != nullptr);
  if (has_ends && link.items.size() == 2 && link.items[0].text != link.items[1].text) return true;
  reading.problem(at, "expected a link between two nodes, got " + describe(link),
                  R"(["n1", "n2"], or {"from": "n1", "to": "n2"} for one direction)");
  return false;
}

Value with_split_message_name(Value entry) {
  const std::string key = intervention_in(entry);
  if (!is_listed(key, {"drop", "hold", "release"})) return entry;
  const Value name = *entry.find(key);
  const size_t arrow = name.text.find('>'), sign = name.text.find('#', arrow);
  Value& parts = entry.set(key, Value::object());
  parts.set("from", name).text = name.text.substr(0, arrow);
  parts.set("to", name).text = name.text.substr(arrow + 1, sign - arrow - 1);
  parts.set("number", name).text = name.text.substr(sign + 1);
  return entry;
}

std::string intervention_text(const Value& entry) {
  const std::string key = intervention_in(entry);
  const Value split = with_split_message_name(entry);
  const Value& given = *split.find(key);
  const auto part = [&](size_t i) { return plain_json(given.items[i]); };
  if (is_listed(key, {"drop", "hold", "release"}))
    return key + " message " + part(2) + " from " + part(0) + " to " + part(1);
  if (const Value* node = entry.find("node"); node != nullptr && key == "fire")
    return "fire " + plain_json(*node) + "'s " + plain_json(given) + " timer";
  const std::string out = key + " " + plain_json(given);
  if (key == "cancel") return out + "'s request";
  return out + (key == "restore" && given.is(Value::Kind::string) ? "'s speed" : "");
}

Intervention read_intervention(const At& at, const std::string& key,
                               const std::vector<NamedNode>& nodes, Reading& reading) {
  using Kind = Intervention::Kind;
  const At argument{*at.value.find(key), &at, pointer_step(key)};
  const Value& given = argument.value;
  const auto end = [&](size_t i) {
    return read_named_node(given.keys.empty() ? argument.element(i) : argument.key(i), nodes,
                           reading);
  };
  if (key == "fire") return read_fired_timer(at, argument, nodes, reading);
  if (key == "cancel") return {Kind::cancel, read_named_node(argument, nodes, reading)};
  if (key != "restore") {
    Intervention out{key == "drop"   ? Kind::drop
                     : key == "hold" ? Kind::hold
                                     : Kind::release,
                     end(0), end(1)};
    out.number = parse_u64(given.items[2].text);
    if (!out.number) reading.expected(argument.key(2), R"(a message's number, as in "n1>n2#17")");
    return out;
  }
  if (given.is(Value::Kind::string))
    return {Kind::restore_speed, read_named_node(argument, nodes, reading)};
  if (!is_link(argument, reading)) return {};
  const size_t from = given.find("from") == &given.items[1] ? 1 : 0;
  return {Kind::restore_link, end(from), end(1 - from), given.keys.empty()};
}

}  // namespace ordain
