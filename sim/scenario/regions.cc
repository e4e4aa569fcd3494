#include "sim/scenario/regions.h"

#include <algorithm>
#include <map>
#include <optional>
#include <utility>

#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/story/late_servers.h"

namespace ordain {
namespace regions {
namespace {

struct RegionText {
  std::vector<NodeId> nodes;
  Raw latency;
};

void check_name(const At& at, const std::string& name, Reading& reading) {
  const Groups& nodes = reading.nodes();
  const auto is = [&](const std::string& word) { return word == name; };
  const std::vector<std::string> words = target_words();
  const bool word = !name.empty() && name[0] >= 'a' && name[0] <= 'z' &&
                    name.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789_-") == name.npos;
  if (!word) {
    reading.problem(at, describe(Value::string(name)) + " is not a valid name for a region",
                    "a lower-case letter, then lower-case letters, digits, _ and -");
  } else if (name == "servers" || name == "clients" || nodes.find(name) || nodes.find_group(name) ||
             !nodes.find_kind(name).empty() || std::any_of(words.begin(), words.end(), is) ||
             std::any_of(nodes.hosts().begin(), nodes.hosts().end(),
                         [&](const Host& host) { return is(host.name); })) {
    reading.problem(at, describe(Value::string(name)) + " already names nodes or a fault's target",
                    "another name, such as \"east\"");
  }
}

void check_members(const At& at, const Region& region, const std::vector<Region>& earlier,
                   Reading& reading) {
  for (const NodeId node : region.nodes) {
    for (const Region& other : earlier) {
      if (!is_listed(node, other.nodes)) continue;
      return reading.problem(at,
                             reading.nodes().name(node) + " is already in the region " + other.name,
                             "each node in at most one region");
    }
  }
}

using Matrix = std::map<std::pair<size_t, size_t>, Distribution>;  // by (from, to)

void read_row(const At& at, size_t from, const std::vector<Region>& all, Matrix& matrix,
              Reading& reading) {
  if (!at.value.is(Value::Kind::object)) {
    return reading.expected(at, R"(an object such as {"west": "40ms"})");
  }
  std::vector<std::string> names;
  names.reserve(all.size());
  for (const Region& region : all) names.push_back(region.name);
  for (size_t i = 0; i < at.value.keys.size(); ++i) {
    const Key& key = at.value.keys[i];
    const auto to = std::find(names.begin(), names.end(), key.name);
    if (to == names.end()) {
      reading.problem(key.place, at.pointer(),
                      "unknown region " + describe(Value::string(key.name)),
                      "one of: " + join(names, ", "), reading.suggest(key.name, names));
      continue;
    }
    Distribution& delay = matrix[{from, static_cast<size_t>(to - names.begin())}];
    Codec<Distribution>::read(at.key(i), delay, {}, reading);
  }
}

// Returns the nodes of a region that a rule's list covers; an empty list covers all.
std::vector<NodeId> common(const std::vector<NodeId>& region, const std::vector<NodeId>& listed) {
  std::vector<NodeId> out = region;
  if (!listed.empty()) std::erase_if(out, [&](NodeId node) { return !is_listed(node, listed); });
  return out;
}

// Whether a string somewhere in the value satisfies the predicate.
template <class Predicate>
bool mentions(const Value& value, const Predicate& wanted) {
  if (value.is(Value::Kind::string)) return wanted(value.text);
  return std::any_of(value.items.begin(), value.items.end(),
                     [&](const Value& item) { return mentions(item, wanted); });
}

// Isolating a region also separates it from the clients of the other regions.
void isolate(const Groups& nodes, faults::Partition& partition) {
  const std::vector<NodeId> side = partition.target.nodes;
  std::vector<NodeId> rest = nodes.servers();
  for (const Region& region : nodes.regions()) {
    for (const NodeId node : region.nodes) {
      if (!nodes.is_server(node)) rest.push_back(node);
    }
  }
  std::erase_if(rest, [&](NodeId node) { return is_listed(node, side); });
  if (!rest.empty()) partition = {{}, {}, PartitionShape::symmetric, {side, rest}};
}

}  // namespace
}  // namespace regions

std::shared_ptr<const AnyTable> region_table() {
  using regions::RegionText;
  static const auto table =
      Table<RegionText>("region")
          .field("nodes", &RegionText::nodes, "the servers and clients in the region")
          .required()
          .field("latency", &RegionText::latency,
                 "the one-way delay to each region, its own included; it also applies to the "
                 "return path unless that region gives its own")
          .with_schema(Value::object()
                           .with("type", Value::string("object"))
                           .with("additionalProperties", codec::reference("distribution")),
                       "object: a region's name and a distribution")
          .share();
  return table;
}

std::vector<LinkRule> read_regions(const At& at, Reading& reading) {
  if (!at.value.is(Value::Kind::object)) {
    reading.expected(at, R"(an object such as {"east": {"nodes": ["n1", "n2"]}})");
    return {};
  }
  if (at.value.keys.size() > kMaxRegions) {
    reading.problem(at, "too many regions", "at most " + std::to_string(kMaxRegions));
    return {};
  }
  std::vector<Region> all;
  std::vector<regions::RegionText> texts(at.value.keys.size());
  for (size_t i = 0; i < texts.size(); ++i) {
    regions::check_name(at.key(i), at.value.keys[i].name, reading);
    region_table()->read(at.key(i), &texts[i], reading);
    Region region{at.value.keys[i].name, texts[i].nodes};
    regions::check_members(at.key(i), region, all, reading);
    all.push_back(std::move(region));
  }
  regions::Matrix matrix;
  for (size_t i = 0; i < texts.size(); ++i) {
    const Raw& row = texts[i].latency;
    if (row.value != nullptr) regions::read_row(row.at(), i, all, matrix, reading);
  }
  const regions::Matrix given = matrix;
  for (const auto& [pair, delay] : given) matrix.try_emplace({pair.second, pair.first}, delay);
  std::vector<LinkRule> rules;
  for (const auto& [pair, delay] : matrix) {
    LinkRule& rule = rules.emplace_back();
    rule.from = all[pair.first].nodes;
    rule.to = all[pair.second].nodes;
    rule.config.delay = delay;
  }
  Groups nodes = reading.nodes();
  nodes.set_regions(std::move(all));
  reading.set_nodes(std::move(nodes));
  return rules;
}

void add_latencies(const std::vector<LinkRule>& latencies, const Value* links,
                   NetworkConfig& network, Reading& reading) {
  constexpr size_t kMostRules = 20'000;
  std::vector<LinkRule> rules;
  const auto add_below = [&](const LinkRule& rule) {
    for (const LinkRule& latency : latencies) {
      LinkRule part{regions::common(latency.from, rule.from), regions::common(latency.to, rule.to),
                    rule.config};
      part.config.delay = latency.config.delay;
      if (!part.from.empty() && !part.to.empty()) rules.push_back(std::move(part));
    }
  };
  add_below({{}, {}, network.all});
  for (size_t i = 0; i < network.links.size(); ++i) {
    rules.push_back(network.links[i]);
    if (links->items[i].find("delay") == nullptr) add_below(network.links[i]);
    if (rules.size() <= network.links.size() + kMostRules) continue;
    return reading.problem({*links, nullptr, "/network/links"},
                           "too many rules without a delay span several regions",
                           "fewer rules or fewer regions");
  }
  network.links = std::move(rules);
}

bool names_region(const Value& text, const Groups& nodes) {
  return regions::mentions(
      text, [&](const std::string& name) { return nodes.find_region(name) != nullptr; });
}

void isolate_region(const Groups& nodes, Action& action) {
  auto* partition = action.as<faults::Partition>();
  if (partition == nullptr || partition->shape != PartitionShape::isolate) return;
  const std::vector<NodeId>& side = partition->target.nodes;
  if (std::none_of(side.begin(), side.end(), is_placeholder)) regions::isolate(nodes, *partition);
}

void apply_regions(const Value& text, const Groups& nodes, Action& action) {
  if (action.target() == nullptr || !names_region(text, nodes)) return;
  isolate_region(nodes, action);
  if (action.other() == nullptr) {
    std::erase_if(action.target()->nodes, [&](NodeId node) {
      const auto is_node = [&](const std::string& name) { return nodes.find(name) == node; };
      return !is_placeholder(node) && !nodes.is_server(node) && !regions::mentions(text, is_node);
    });
  }
}

}  // namespace ordain
