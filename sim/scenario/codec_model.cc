#include "sim/scenario/codec_model.h"

#include <algorithm>

#include "sim/base/strings.h"
#include "sim/scenario/examples.h"
#include "sim/scenario/story/server_words.h"

namespace ordain {
namespace {

std::vector<std::string> region_names(const Groups& nodes) {
  std::vector<std::string> out;
  for (const Region& region : nodes.regions()) out.push_back(region.name);
  return out;
}

std::vector<std::string> kinds_and_regions(const Groups& nodes) {
  std::vector<std::string> out = nodes.kind_names();
  for (const Region& region : nodes.regions()) out.push_back(region.name);
  return out;
}

std::string allowed_sets(const Groups& nodes) {
  const std::vector<std::string> kinds = nodes.kind_names();
  return (kinds.empty() ? "" : "; kinds: " + join(kinds, ", ")) +
         (nodes.regions().empty() ? "" : "; regions: " + join(region_names(nodes), ", "));
}

// Returns advice for a number or a role in place of a node, or else the nearest known word.
std::string node_advice(const Value& value, const std::vector<std::string>& known,
                        const Reading& reading) {
  if (value.is(Value::Kind::number) && reading.nodes().find("n1")) {
    return R"(write names, such as "n1" or ["n1", "n2"])";
  }
  for (const char* role : {"master", "driver", "worker", "executor"}) {
    if (value.text.starts_with(role) && reading.nodes().kind_names().empty())
      return R"(in a job, "n1" is the master or driver, and "n2" the first worker)";
  }
  return value.is(Value::Kind::string) ? reading.suggest(value.text, known) : "";
}

// A name may stand for a node that the protocol adds, which a scenario cannot address.
std::optional<NodeId> read_late_node(const At& at, Reading& reading) {
  const std::optional<NodeId> out = read_server_ref(at, reading);
  if (!out) return out;
  check_servers(at, {*out}, reading, [](const std::vector<NodeId>& nodes, Binding& binding) {
    for (const NodeId node : nodes) {
      const std::string name = binding.nodes().name(node);
      if (!binding.nodes().find(name)) binding.refuse(name + " is no node of the scenario");
    }
  });
  return out;
}

bool read_node(const At& at, NodeId& out, Reading& reading) {
  std::optional<NodeId> node;
  if (at.value.is(Value::Kind::string)) node = reading.nodes().find(at.value.text);
  const std::vector<NodeId> kind = reading.nodes().find_kind(at.value.text);
  if (kind.size() == 1) node = kind.front();
  if (!node) node = read_late_node(at, reading);
  if (!node) {
    reading.problem(at, "expected a node, got " + describe(at.value),
                    "nodes: " + reading.allowed_nodes() + allowed_sets(reading.nodes()),
                    kind.empty()
                        ? node_advice(at.value, kinds_and_regions(reading.nodes()), reading)
                        : "that kind has several servers; name one of them");
    return false;
  }
  out = *node;
  return true;
}

// The servers of a group or a kind, or all nodes of a host or region, by its name.
std::optional<std::vector<NodeId>> members_of(std::string_view name, const Groups& nodes) {
  if (const Region* region = nodes.find_region(name)) return region->nodes;
  for (const Host& host : nodes.hosts()) {
    if (host.name == name) return host.nodes;
  }
  const std::optional<uint16_t> group = nodes.find_group(name);
  std::vector<NodeId> out;
  if (!group || name.empty()) {
    out = nodes.find_kind(name);
    return out.empty() ? std::nullopt : std::optional(out);
  }
  for (uint32_t i = 0; i < nodes[*group].servers; ++i)
    out.push_back(NodeId(nodes[*group].first + i));
  return out;
}

void read_nodes(const At& at, std::vector<NodeId>& out, Reading& reading) {
  out.clear();
  if (at.value.items.empty()) {
    return reading.problem(at, "the list of nodes is empty", "nodes: " + reading.allowed_nodes());
  }
  std::vector<NodeId> implied, late;
  for (size_t i = 0; i < at.value.items.size(); ++i) {
    std::vector<NodeId> some(1);
    if (auto members = members_of(at.value.items[i].text, reading.nodes())) {
      some = std::move(*members);
      implied.insert(implied.end(), some.begin(), some.end());
    } else if (!read_node(at.element(i), some.front(), reading)) {
      continue;
    }
    for (const NodeId node : some) {
      if (std::find(out.begin(), out.end(), node) != out.end())
        return reading.problem(at.element(i), "the node is given twice");
      out.push_back(node);
      if (is_placeholder(node)) late.push_back(node);
    }
  }
  if (late.empty() || implied.empty()) return;
  check_servers(at, late, reading, [implied](const std::vector<NodeId>& nodes, Binding& binding) {
    for (const NodeId node : nodes) {
      if (is_listed(node, implied)) binding.refuse("the node is given twice");
    }
  });
}

}  // namespace

void Codec<NodeId>::read(const At& at, NodeId& out, const Limits&, Reading& reading) {
  read_node(at, out, reading);
}

// Without a cluster at hand, a node can only be written as a server: no default is a client.
Value Codec<NodeId>::write(NodeId value) {
  return value.valid() ? Value::string('n' + std::to_string(value.value + 1)) : Value{};
}

void Codec<std::vector<NodeId>>::read(const At& at, std::vector<NodeId>& out, const Limits&,
                                      Reading& reading) {
  if (at.value.is(Value::Kind::array)) return read_nodes(at, out, reading);
  out.clear();
  if (at.value.is(Value::Kind::string) && at.value.text == "servers") {
    out = reading.nodes().servers();
    return;
  }
  if (at.value.is(Value::Kind::string) && at.value.text == "clients") {
    out = reading.nodes().clients();
    if (!out.empty()) return;
    const std::optional<NodeId> late = read_late_node(at, reading);
    return late ? out.push_back(*late) : reading.problem(at, "there are no clients");
  }
  if (const auto group = members_of(at.value.text, reading.nodes())) {
    out = *group;
    return;
  }
  if (NodeId node; read_node(at, node, reading)) out.push_back(node);
}

std::vector<std::string> target_words() {
  std::vector<std::string> out;
  for (std::string& name : codec::enumerators<TargetKind>()) {
    if (name != "nodes") out.push_back(std::move(name));
  }
  return out;
}

void Codec<Target>::read(const At& at, Target& out, const Limits&, Reading& reading) {
  if (at.value.is(Value::Kind::array)) {
    out.kind = TargetKind::nodes;
    return read_nodes(at, out.nodes, reading);
  }
  const std::string& text = at.value.text;
  static const std::vector<std::string> words = target_words();
  if (at.value.is(Value::Kind::string)) {
    if (const std::optional<NodeId> node = reading.nodes().find(text)) {
      out = {TargetKind::nodes, {*node}};
      return;
    }
    if (text == "clients") {
      out.kind = TargetKind::nodes;
      return Codec<std::vector<NodeId>>::read(at, out.nodes, {}, reading);
    }
    if (auto group = members_of(text, reading.nodes())) {
      out = {TargetKind::nodes, std::move(*group)};
      return;
    }
    constexpr std::string_view kOf = " of ";  // "leader of shard2"
    const size_t of = text.find(kOf);
    const auto group =
        of == text.npos ? std::nullopt : reading.nodes().find_group(text.substr(of + kOf.size()));
    static const std::vector<std::string> kinds = codec::enumerators<TargetKind>();
    const auto kind = std::find(kinds.begin() + 1, kinds.end(), text.substr(0, of));
    if (group && kind != kinds.end()) {
      out = {static_cast<TargetKind>(kind - kinds.begin()), {}, *group};
      return;
    }
    const std::string set = of == text.npos ? "" : text.substr(of + kOf.size());
    const Region* region = reading.nodes().find_region(set);
    std::vector<NodeId> within = region != nullptr ? region->nodes : reading.nodes().find_kind(set);
    if (!within.empty() && kind != kinds.end()) {
      out = {static_cast<TargetKind>(kind - kinds.begin()), {}, kAnyGroup, set, std::move(within)};
      return;
    }
    if (std::find(words.begin(), words.end(), text) != words.end()) {
      return Codec<TargetKind>::read(at, out.kind, {}, reading);
    }
  }
  if (const std::optional<NodeId> late = read_late_node(at, reading)) {
    out = {TargetKind::nodes, {*late}};
    return;
  }
  if (text == "coordinator" && reading.nodes().kind_names().empty()) {
    return reading.problem(at, "no node is the fixed coordinator",
                           R"(name a server, as in a story's {"crash": "n1"}, {"restart": "n1"})",
                           R"(a transaction's "to" chooses it; or interrupt a transaction with )"
                           "an entry directly after it, " +
                               with_example("coordinator", at.value));
  }
  // Only the reader of a story knows which roles the protocol has.
  const detail::ServerWords* story = detail::ServerWords::in(reading);
  std::vector<std::string> roles = words;
  std::erase_if(roles, [&](const std::string& role) {
    return story != nullptr && !story->find_ref(Value::string(role));
  });
  std::vector<std::string> known = kinds_and_regions(reading.nodes());
  known.insert(known.begin(), roles.begin(), roles.end());
  reading.problem(at, "expected a target, got " + describe(at.value),
                  "nodes: " + reading.allowed_nodes() + allowed_sets(reading.nodes()) +
                      "; or one of: " + join(roles, ", ") +
                      (story != nullptr ? "" : " (the first three need an elected leader)"),
                  node_advice(at.value, known, reading));
}

Value Codec<Target>::write(const Target& value) {
  if (value.kind != TargetKind::nodes) return Codec<TargetKind>::write(value.kind);
  Value out = Value::array();
  for (NodeId node : value.nodes) out.items.push_back(Codec<NodeId>::write(node));
  return out;
}

Value distribution_schema();  // distribution_codec.cc

namespace {

Value pattern(const char* text) {
  return Value::object().with("type", Value::string("string")).with("pattern", Value::string(text));
}

Value any_of(std::vector<Value> schemas) {
  return Value::object().with("anyOf", Value::array(std::move(schemas)));
}

Value list_of(const char* definition) {
  return Value::object()
      .with("type", Value::string("array"))
      .with("items", codec::reference(definition))
      .with("minItems", Value::number(1));
}

}  // namespace

Value shared_definitions() {
  Value zero = Value::object().with("const", Value::number(0));
  Value fraction = Value::object()
                       .with("type", Value::string("number"))
                       .with("minimum", Value::number(0))
                       .with("maximum", Value::number(1));
  const std::string number = R"(([0-9]+(\.[0-9]*)?|\.[0-9]+)([eE][+-]?[0-9]+)?\s*)";
  const std::string unit =
      "(h|hrs?|hours?|m|mins?|minutes?|(n|u|\xC2\xB5|\xCE\xBC|m)?s|secs?|[num]sec|"
      "(nano|micro|milli)?seconds?)";
  const std::string duration = R"(^\s*[+-]?()" + number + unit + R"(\s*)+$)";
  const std::string ratio = R"(^\s*\+?)" + number + R"((%\s*|/\s*)" + number + ")?$";
  return Value::object()
      .with("duration", any_of({pattern(duration.c_str()), std::move(zero)}))
      .with("ratio", any_of({pattern(ratio.c_str()), std::move(fraction)}))
      .with("node", pattern("^([a-z0-9_]+\\.)?[nc][1-9][0-9]*$"))
      .with("name", pattern("^[a-z0-9_][a-z0-9_.-]*( of [a-z0-9_][a-z0-9_-]*)?$"))
      .with("nodes", any_of({codec::choice_schema({"servers", "clients"}), codec::reference("name"),
                             list_of("name")}))
      .with("target", any_of({codec::choice_schema(target_words()), codec::reference("name"),
                              list_of("name")}))
      .with("distribution", distribution_schema());
}

}  // namespace ordain
