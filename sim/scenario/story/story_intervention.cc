#include "sim/scenario/story/story_intervention.h"

#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/run/export/names.h"
#include "sim/scenario/story/story_action.h"
#include "sim/world/program_timers.h"

namespace ordain {
namespace {

constexpr const char* kLinkForms =
    R"(["n1", "n2"], or {"from": "n1", "to": "n2"} for one direction)";

NodeId read_named_node(const At& at, const std::vector<NamedNode>& nodes, Reading& reading) {
  const std::string& name = at.value.text;
  for (uint32_t i = 0; i < nodes.size(); ++i) {
    if (nodes[i].name == name) return NodeId(i);
  }
  if (const std::optional<NodeId> late = read_server_ref(at, reading)) return *late;
  reading.problem(at, "expected a node, got " + describe(at.value), reading.allowed_nodes(),
                  reading.suggest(name, names_of(nodes)));
  return kNoNode;
}

void check_timer(const At& timer, NodeId node, const std::vector<NamedNode>& nodes,
                 Reading& reading) {
  std::vector<NodeId> owners;
  for (uint32_t i = 0; i < nodes.size(); ++i) {
    if (nodes[i].has_program_timers || is_listed(timer.value.text, nodes[i].timers))
      owners.emplace_back(i);
  }
  const bool is_word = timer.value.is(Value::Kind::string);
  const std::vector<NodeId> servers = reading.nodes().servers();
  const auto is_server = [&](NodeId owner) { return is_listed(owner, servers); };
  // If no server has the timer, the error lists those of the first one.
  if (is_placeholder(node) && (std::none_of(owners.begin(), owners.end(), is_server) || !is_word))
    node = servers.front();
  if (is_placeholder(node)) {
    const std::string lack = " has no timer " + to_json(shortened(timer.value.text, 40));
    check_servers(timer, {node}, reading,
                  [owners, lack](const std::vector<NodeId>& found, Binding& binding) {
                    if (!is_listed(found.front(), owners))
                      binding.refuse(binding.nodes().name(found.front()) + lack);
                  });
  } else if (node.valid() && !nodes[node.value].has_program_timers) {
    codec::read_choice(timer, nodes[node.value].timers, reading);
  } else if (!is_word) {
    reading.expected(timer, "a timer's name");
  }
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
  check_timer(timer, out.node, nodes, reading);
  if (const Value* key = at.value.find("key")) {
    out.number = parse_u64(key->text);
    if (!out.number) reading.expected({*key, &at, "/key"}, "a whole number");
  }
  return out;
}

Intervention read_named_message(const At& name, const std::string& key,
                                const std::vector<NamedNode>& nodes, Reading& reading) {
  using Kind = Intervention::Kind;
  Intervention out{key == "drop"   ? Kind::drop
                   : key == "hold" ? Kind::hold
                                   : Kind::release,
                   read_named_node(name.key(0), nodes, reading),
                   read_named_node(name.key(1), nodes, reading)};
  out.number = parse_u64(name.value.items[2].text);
  if (!out.number) reading.expected(name.key(2), R"(a message's number, as in "n1>n2#17")");
  return out;
}

// Returns the ends of a link, the sender first; none if it is malformed. A list with names or roles
// is counted only once it is bound.
std::vector<NodeId> read_link_ends(const At& link, const std::vector<NamedNode>& nodes,
                                   Reading& reading) {
  const Value& given = link.value;
  bool is_late = false;
  Reading trial = trial_reading(reading);
  for (size_t i = 0; i < given.items.size() && given.keys.empty() && !is_late; ++i)
    is_late = is_placeholder(read_named_node(link.element(i), nodes, trial));
  if (!is_late && !is_link(link, reading)) return {};
  std::vector<NodeId> out(given.items.size());
  for (size_t i = 0; i < out.size(); ++i)
    out[i] = read_named_node(given.keys.empty() ? link.element(i) : link.key(i), nodes, reading);
  if (given.find("from") == &given.items.back()) std::swap(out[0], out[1]);
  return out;
}

// A word for two servers means their link, as the list of them does.
Unbound<Intervention> read_restored(const At& at, const std::vector<NamedNode>& nodes,
                                    Reading& reading) {
  const bool is_word = at.value.is(Value::Kind::string), both_ways = at.value.keys.empty();
  const std::vector<NodeId> written = is_word ? std::vector{read_named_node(at, nodes, reading)}
                                              : read_link_ends(at, nodes, reading);
  return [written, is_word, both_ways, pointer = at.pointer()](Binding& binding) -> Intervention {
    std::vector<NodeId> ends = written;
    if (both_ways) binding.splice(ends);
    for (NodeId& end : ends) end = binding.one(end);
    if (is_word && ends.size() == 1) return {Intervention::Kind::restore_speed, ends[0]};
    if (ends.size() == 2 && ends[0] != ends[1])
      return {Intervention::Kind::restore_link, ends[0], ends[1], both_ways};
    binding.refuse({pointer, "expected a link between two nodes", kLinkForms, ""});
    return {};
  };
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
  reading.problem(at, "expected a link between two nodes, got " + describe(link), kLinkForms);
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

Unbound<Intervention> read_intervention(const At& at, const std::string& key,
                                        const std::vector<NamedNode>& nodes, Reading& reading) {
  const At argument{*at.value.find(key), &at, pointer_step(key)};
  if (key == "restore") return read_restored(argument, nodes, reading);
  Intervention written;
  if (key == "fire") {
    written = read_fired_timer(at, argument, nodes, reading);
  } else if (key == "cancel") {
    written = {Intervention::Kind::cancel, read_named_node(argument, nodes, reading)};
  } else {
    written = read_named_message(argument, key, nodes, reading);
  }
  return [written](Binding& binding) {
    Intervention out = written;
    out.node = binding.one(out.node);
    out.receiver = binding.one(out.receiver);
    return out;
  };
}

}  // namespace ordain
