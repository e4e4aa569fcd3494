#include "sim/scenario/story/state_pattern.h"

#include <algorithm>

#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/core/group_names.h"
#include "sim/scenario/json_reader.h"
#include "sim/scenario/story/matcher_reader.h"
#include "sim/scenario/story/message_pattern.h"
#include "sim/scenario/story/server_words.h"
#include "sim/world/world.h"

namespace ordain {
namespace state_pattern {
namespace {

// All inner tables are of one kind, so any node serves.
NodeShape shape_of(const NodeTable& table) { return table.inner_table(NodeId(0)).shape(); }

class PatternCondition final : public StateCondition {
 public:
  explicit PatternCondition(const Value& pattern) {
    for (const Key& key : pattern.keys) fields_.push_back(key.name);
  }

  void add(const NodeTable& table, Matcher matcher) {
    matchers_.emplace_back(shape_of(table).state, std::move(matcher));
  }
  const Matcher* find(const NodeTable& table) const {
    for (const auto& [shape, matcher] : matchers_) {
      if (shape == shape_of(table).state) return &matcher;
    }
    return nullptr;
  }

  bool applies_to(const World& world, NodeId node) const override {
    return find(world.table(node)) != nullptr;
  }
  bool holds(const World& world, NodeId node) const override {
    const Matcher* matcher = find(world.table(node));
    SIM_ASSERT(matcher != nullptr);
    const ValueTree state = tree(world, node, JsonUse::data);
    const ValueRef data = state.root();
    if (matcher->reads() != Matcher::Reads::text) return matcher->matches({data, data});
    return matcher->matches({data, tree(world, node, JsonUse::text).root()});
  }
  std::string actual(const World& world, NodeId node) const override {
    const Matcher* matcher = find(world.table(node));
    SIM_ASSERT(matcher != nullptr);
    return matcher->actual(
        {tree(world, node, JsonUse::data).root(), tree(world, node, JsonUse::text).root()});
  }
  bool cannot_match() const override {
    return std::all_of(matchers_.begin(), matchers_.end(),
                       [](const auto& one) { return one.second.cannot_match(); });
  }
  bool compares_nodes() const override { return matchers_.front().second.has(Matcher::Kind::same); }
  std::string shared(const World& world, NodeId node) const override {
    const Matcher* matcher = find(world.table(node));
    SIM_ASSERT(matcher != nullptr);
    const ValueTree state = tree(world, node, JsonUse::data);
    const ValueRef data = state.root();
    if (matcher->reads() != Matcher::Reads::text) return matcher->shared({data, data});
    return matcher->shared({data, tree(world, node, JsonUse::text).root()});
  }
  std::shared_ptr<const StateCondition> bound(Binding& binding) const override {
    auto out = std::make_shared<PatternCondition>(*this);
    for (auto& [shape, matcher] : out->matchers_) matcher.bind(binding);
    return out;
  }

 private:
  ValueTree tree(const World& world, NodeId node, JsonUse use) const {
    const GroupNames names(world.groups(), world.groups().of(node), use);
    const NodeTable& table = world.table(node);
    // write_fields() omits the node's display_number().
    const bool is_whole = use == JsonUse::text && shape_of(table).state->number_pattern != nullptr;
    return ValueTree::written(&names, [&](JsonWriter& out) {
      const uint32_t slot = world.slot(node);
      is_whole ? table.write_json(slot, out) : table.write_fields(slot, fields_, out);
    });
  }

  std::vector<std::string> fields_;
  std::vector<std::pair<const StateShape*, Matcher>> matchers_;
};

// A node that writes its own JSON has the fields that it writes when it is new.
std::vector<std::string> fields_of(const NodeTable& table) {
  const StateType type(shape_of(table));
  if (!type.may_be(StateShape::Kind::opaque)) return type.names(StateShape::Kind::record);
  std::string json;
  JsonWriter writer(json);
  table.write_json(0, writer);
  return names_of(read_json(json, "state").keys);
}

// Returns a positive number that grows with each key that is, or resembles, one of the fields.
size_t closeness(const std::vector<Key>& keys, const NodeTable& table) {
  constexpr size_t kMostKeys = 20;
  const std::vector<std::string> fields = fields_of(table);
  size_t out = 1;
  for (size_t i = 0; i < std::min(keys.size(), kMostKeys); ++i) {
    const std::string& name = keys[i].name;
    if (is_listed(name, fields)) out += 2;
    if (nearest(name, fields) || !nested_spelling(StateType(shape_of(table)), name).empty()) ++out;
  }
  return out;
}

// The nodes of one table.
struct Candidate {
  const NodeTable* table = nullptr;
  NodeId node;  // the first, or one that the entry names
  bool is_named = false;
};

std::vector<Candidate> candidates(const Cast& cast, const std::vector<NodeId>& named) {
  std::vector<Candidate> out;
  uint32_t first = 0;
  for (const auto& table : cast.tables) {
    const auto node = std::find_if(named.begin(), named.end(),
                                   [&](NodeId id) { return id.value - first < table->size(); });
    if (node != named.end()) {
      out.push_back({table.get(), *node, true});
    } else if (table->size() > 0 && cast.groups.is_server(NodeId(first))) {
      out.push_back({table.get(), NodeId(first)});
    }
    first += table->size();
  }
  return out;
}

Matcher read_fields(const At& state, const Candidate& kind, const MatcherContext& context,
                    Reading& reading) {
  const StateType type(shape_of(*kind.table));
  const std::vector<std::string> fields = fields_of(*kind.table);
  Matcher out;
  for (size_t i = 0; i < state.value.keys.size(); ++i) {
    const std::string& name = state.value.keys[i].name;
    if (is_listed(name, fields)) {
      const Matcher inner = read_matcher(state.key(i), {type.field(name)}, context, reading);
      out.parts.push_back({Matcher::Kind::field, name, {inner}});
    } else {
      refuse_field(state, i, type, fields, "the state of " + context.nodes.name(kind.node),
                   reading);
    }
  }
  return out;
}

// A name may turn out to be a node of another kind.
ServerCheck require_fields(const Cast& cast, const PatternCondition& condition) {
  std::vector<bool> fits;
  for (const auto& table : cast.tables) {
    if (table->size() > 0)
      fits.insert(fits.end(), table->size(), condition.find(*table) != nullptr);
  }
  return [fits](const std::vector<NodeId>& nodes, Binding& binding) {
    for (const NodeId node : nodes) {
      if (node.value < fits.size() && !fits[node.value])
        binding.refuse("the state of " + binding.nodes().name(node) + " has no such fields");
    }
  };
}

}  // namespace
}  // namespace state_pattern

std::shared_ptr<const StateCondition> read_state_pattern(
    const At& state, const std::vector<NodeId>& nodes, const Scenario& scenario,
    const Registry& registry, const StoryWords& words, Reading& reading) {
  using state_pattern::Candidate;
  const auto refuse_hidden = [&] {
    reading.problem(state, "a story cannot check the state of a program or library", "",
                    "expect a fact, a message or an action's result");
  };
  const std::vector<Key>& keys = state.value.keys;
  if (keys.empty()) reading.expected(state, R"(fields, such as {"role": "leader"})");
  const Protocol* protocol = registry.find(scenario.protocol);
  if (protocol != nullptr && protocol->runs_programs) refuse_hidden();
  if (!reading.clean()) return nullptr;

  const Cast cast = make_cast(make_run_spec(scenario, registry));
  const MessageCatalog catalog(scenario, registry);
  PatternRules rules(state, &catalog);
  rules.is_state = true;
  const auto read = [&](const Candidate& kind, Reading& problems) {
    return state_pattern::read_fields(state, kind, {rules, cast.groups, words}, problems);
  };
  auto out = std::make_shared<state_pattern::PatternCondition>(state.value);
  bool fits = false;
  Candidate closest;  // of those that do not fit; its errors are reported
  size_t best = 0;
  for (const Candidate& kind : state_pattern::candidates(cast, nodes)) {
    if (out->find(*kind.table) != nullptr) continue;
    Reading trial = trial_reading(reading);
    read(kind, trial);
    if (trial.clean()) {
      out->add(*kind.table, read(kind, reading));
      fits = true;
      continue;
    }
    const size_t score = kind.is_named ? SIZE_MAX : state_pattern::closeness(keys, *kind.table);
    if (score > best) closest = kind;
    best = std::max(best, score);
  }
  if (fits && !closest.is_named) {
    check_servers(state, nodes, reading, state_pattern::require_fields(cast, *out));
    return out;
  }
  if (closest.table == nullptr || state_pattern::shape_of(*closest.table).state == nullptr) {
    refuse_hidden();
  } else {
    read(closest, reading);
  }
  return nullptr;
}

}  // namespace ordain
