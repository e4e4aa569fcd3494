#include "sim/scenario/state_pattern.h"

#include <algorithm>

#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/core/group_names.h"
#include "sim/fault/comparison.h"
#include "sim/scenario/field_bound.h"
#include "sim/scenario/json_reader.h"
#include "sim/scenario/message_pattern.h"
#include "sim/scenario/state_matcher.h"
#include "sim/scenario/state_type.h"
#include "sim/world/world.h"

namespace ordain {
namespace state_pattern {
namespace {

using Match = StateMatcher::Kind;
using Shape = StateShape::Kind;

StateMatcher equal_to(std::string json) { return {Match::equals, std::move(json)}; }

StateMatcher of_size(size_t size) {
  return {Match::size, "size", {equal_to(std::to_string(size))}};
}

// Returns the shortest spelling of a field of an inner struct, {"machine": {"values": ...}}, or "".
std::string nested_spelling(const StateType& type, const std::string& name, uint32_t depth = 4) {
  std::string out;
  if (depth == 0 || type.may_be(Shape::payload)) return out;
  for (const std::string& field : type.names(Shape::record)) {
    const std::string inner =
        field == name ? "..." : nested_spelling(type.field(field), name, depth - 1);
    const std::string whole = "{" + to_json(field) + ": " + inner + "}";
    if (!inner.empty() && (out.empty() || whole.size() < out.size())) out = whole;
  }
  return out;
}

bool may_be_display_name(const std::string& text, const StateType& type) {
  const std::vector<std::string_view> patterns = type.patterns();
  return std::any_of(patterns.begin(), patterns.end(), [&](std::string_view pattern) {
    return pattern == kUndeclaredPattern || fits_pattern(text, pattern);
  });
}

class PatternReader {
 public:
  PatternReader(const Groups& nodes, const StoryWords& words, bool is_never, Reading& reading)
      : nodes_(nodes), words_(words), is_never_(is_never), reading_(reading) {}

  // `fields` are the only keys that the pattern may have; `owner` is for errors.
  StateMatcher read_state(const At& at, const StateType& type,
                          const std::vector<std::string>& fields, const std::string& owner) {
    StateMatcher out;
    for (size_t i = 0; i < at.value.keys.size(); ++i) {
      const std::string& name = at.value.keys[i].name;
      if (is_listed(name, fields)) {
        out.parts.push_back({Match::field, name, {read(at.key(i), type.field(name))}});
      } else {
        refuse_field(at, i, type, fields, owner);
      }
    }
    return out;
  }

 private:
  StateMatcher read(const At& at, const StateType& type) {
    if (is_never_ && type.may_be(Shape::opaque) && !at.value.is(Value::Kind::null))
      return refuse_unchecked(at, "JsonShape");
    if (at.value.is(Value::Kind::array)) return read_list(at, type);
    if (!at.value.is(Value::Kind::object)) return read_scalar(at, type);
    if (at.value.keys.empty()) {
      const bool has_no_fields = type.may_be(Shape::record) && type.names(Shape::record).empty();
      if (!is_container(type) && !has_no_fields)
        reading_.problem(at, "this object states nothing", "", "name a field or a comparison");
      return of_size(0);
    }
    StateMatcher out;
    for (size_t i = 0; i < at.value.keys.size(); ++i) out.parts.push_back(read_member(at, i, type));
    return out;
  }

  static bool is_container(const StateType& type) {
    return type.may_be_list() || type.may_be(Shape::map) || type.may_be(Shape::opaque);
  }

  // The story's keys and the state's fields take precedence over the words of the grammar.
  StateMatcher read_member(const At& object, size_t index, const StateType& type) {
    const Key& key = object.value.keys[index];
    const std::string& name = key.name;
    const At at = object.key(index);
    std::vector<std::string> known = type.names(Shape::record);
    if (type.may_be_list()) {
      for (const std::string& field : type.element().names(Shape::record)) known.push_back(field);
    }
    if (!is_listed(name, known) && !(type.may_be(Shape::map) && words_.find_key(name))) {
      if (const auto comparison = comparison_named(name)) return compare(at, *comparison, type);
      if (name == "size" && is_container(type)) return {Match::size, name, {read(at, type.size())}};
      if (name == "contains" && (type.may_be_list() || type.may_be(Shape::opaque)))
        return {Match::contains, "", {read(at, type.element())}};
    }
    if (const StateType field = type.field(name); !field.empty())
      return {Match::field, name, {read(at, field)}};
    if (const StateType column = type.column(name); !column.empty())
      return {Match::column, name, {read(at, column)}};
    if (type.may_be(Shape::map)) {
      Value word = Value::string(name);
      word.place = key.place;
      return read_entry({word, &object, ""}, at, type);
    }
    if (type.may_be_list()) known.insert(known.end(), {"size", "contains"});
    refuse_field(object, index, type, known, "this value");
    return {};
  }

  void refuse_field(const At& object, size_t index, const StateType& type,
                    const std::vector<std::string>& known, const std::string& owner) {
    constexpr size_t kMostHints = 10;
    const Key& key = object.value.keys[index];
    const std::string quoted = to_json(shortened(key.name, 40));
    if (known.empty()) {
      reading_.problem(key.place, object.pointer(), "unknown comparison " + quoted,
                       "one of: " + join({kComparisonSigns.begin(), kComparisonSigns.end()}, ", "));
      return;
    }
    std::string hint;
    if (key.name.find('.') != std::string::npos)
      hint = R"(a nested field as {"outer": {"inner": 1}})";
    if (hint.empty() && reading_.count() < kMostHints) hint = nested_spelling(type, key.name);
    reading_.problem(key.place, object.pointer(), owner + " has no field " + quoted,
                     "one of: " + join(known, ", "),
                     hint.empty() ? reading_.suggest(key.name, known) : "write " + hint);
  }

  StateMatcher read_entry(const At& key, const At& value, const StateType& map) {
    const std::string& name = key.value.text;
    const bool is_word = key.value.is(Value::Kind::string);
    StateMatcher out{Match::entry,
                     is_word ? name : write_value_inline(key.value),
                     {read(value, map.mapped().or_null())}};
    const std::optional<uint64_t> number = words_.find_key(name);
    if (is_word && map.mapped().is_found_by_key()) {
      out.kind = Match::entry_by_value;
      out.parts.push_back({Match::field, "key", {read(key, map.mapped().field("key"))}});
    } else if (number && !parse_state_number(name) && map.key().may_be_number()) {
      out.parts.push_back(equal_to(std::to_string(*number)));  // a map need not declare its keys
    } else {
      out.parts.push_back(read(key, map.key()));
    }
    return out;
  }

  StateMatcher read_list(const At& at, const StateType& type) {
    const std::vector<Value>& items = at.value.items;
    if (!is_container(type) && !(type.may_be(Shape::pair) && items.size() == 2))
      return refuse_value(at, type);
    StateMatcher out{Match::all, "", {of_size(items.size())}};
    out.shows_whole = std::all_of(items.begin(), items.end(),
                                  [](const Value& item) { return item.keys.empty(); });
    StateMatcher unlisted{Match::none};  // an element of a set
    for (size_t i = 0; i < items.size(); ++i) {
      const At item = at.element(i);
      const StateType element = type.element(i);
      const bool is_pair = item.value.is(Value::Kind::array) && item.value.items.size() == 2;
      if (is_pair && type.may_be(Shape::map)) {
        out.parts.push_back(read_entry(item.element(0), item.element(1), type));
      } else if (type.may_be(Shape::set)) {
        unlisted.parts.push_back(read(item, element));
        out.parts.push_back({Match::contains, "", {unlisted.parts.back()}});
      } else if (!element.empty()) {
        out.parts.push_back({Match::element, "", {read(item, element)}, Comparison::equal, i});
      } else {
        reading_.expected(item, "a list of a key and its value");
      }
    }
    if (!unlisted.parts.empty())
      out.parts.push_back({Match::none, "", {{Match::contains, "", {std::move(unlisted)}}}});
    return out;
  }

  StateMatcher compare(const At& at, Comparison comparison, const StateType& type) {
    if (comparison == Comparison::equal) return read(at, type);
    if (comparison == Comparison::not_equal) return {Match::none, "", {read(at, type)}};
    const bool is_time = type.may_be(Shape::time) || type.may_be(Shape::opaque);
    std::string bound = at.value.text;
    if (const auto time = parse_duration(bound); time && is_time) bound = std::to_string(time->ns);
    if (!is_time && (!type.may_be_number() || type.holds_keys())) {
      reading_.problem(at, "this value is not a number",
                       "one of: =, !=", is_container(type) ? R"(compare its "size")" : "");
    } else if (!parse_state_number(bound)) {
      reading_.expected(at, type.may_be(Shape::time) ? "a duration" : "a whole number");
    }
    return {Match::compares, bound, {}, comparison};
  }

  // Returns the JSON of a number, or of a story's key or value, if the type can hold it.
  std::optional<std::string> number_json(const Value& given, const StateType& type) const {
    const std::string& text = given.text;
    if (type.holds_keys()) {
      if (const auto key = words_.find_key(text)) return std::to_string(*key);
      const std::optional<uint64_t> key = plain_key_number(text);
      if (!key || words_.key_word(*key) != nullptr) return std::nullopt;
      return std::to_string(*key);
    }
    if (type.may_be_number() && words_.find_value(text)) return to_json(text);
    const std::optional<int128> number = parse_state_number(text);
    if (!number) return std::nullopt;
    const bool is_printed = type.patterns().empty() || may_be_display_name(text, type);
    const bool fits = type.may_be(Shape::time) || type.may_be(Shape::signed_number) ||
                      (type.may_be(Shape::unsigned_number) && *number >= 0 && is_printed);
    return fits ? std::optional(text) : std::nullopt;
  }

  // Matches every reading that the type allows.
  StateMatcher read_scalar(const At& at, const StateType& type) {
    const Value& given = at.value;
    const std::string& text = given.text;
    const auto may_be = [&](Shape kind) { return type.may_be(kind) || type.may_be(Shape::opaque); };
    StateMatcher out{Match::any};
    const auto accept = [&](std::string json) { out.parts.push_back(equal_to(std::move(json))); };
    if (const auto number = number_json(given, type)) accept(*number);
    if (given.is(Value::Kind::string)) {
      if (may_be(Shape::text) || is_listed(text, type.names(Shape::enumeration)))
        accept(to_json(text));
      if (const auto node = nodes_.find(text); node && may_be(Shape::node))
        accept(to_json(nodes_.name(*node)));
      const std::optional<Duration> time = parse_duration(text);
      if (time && may_be(Shape::time)) accept(std::to_string(time->ns));
      if (out.parts.empty() && text == "none" && may_be(Shape::null)) accept("null");
      if (text == "empty" && is_container(type)) out.parts.push_back(of_size(0));
      if (is_never_ && out.parts.empty() && is_listed(kUndeclaredPattern, type.patterns()))
        return refuse_unchecked(at, "display_pattern");
      if (may_be_display_name(text, type) || type.may_be(Shape::opaque) ||
          (may_be(Shape::time) && (time || text == "never"))) {
        out.parts.push_back({Match::prints, to_json(std::string(kLabelMark) + text)});
      }
    } else if (may_be(given.is(Value::Kind::null)      ? Shape::null
                      : given.is(Value::Kind::boolean) ? Shape::boolean
                                                       : Shape::opaque)) {
      accept(write_value_inline(given));
    }
    return out.parts.empty() ? refuse_value(at, type) : out;
  }

  StateMatcher refuse_unchecked(const At& at, const std::string& declaration) {
    reading_.problem(
        at, R"(cannot check this value against its type, so "never" could pass by mistake)", "",
        "compare another field, or declare the type's " + declaration);
    return {};
  }

  StateMatcher refuse_value(const At& at, const StateType& type) {
    std::vector<std::string> known = type.names(Shape::enumeration);
    if (type.holds_keys()) {
      for (const auto& [number, word] : words_.keys) known.push_back(word);
    } else if (type.may_be(Shape::signed_number)) {
      known.insert(known.end(), words_.values.begin(), words_.values.end());
    }
    std::string allowed = known.empty() ? "" : "one of: " + shortened(join(known, ", "), 400);
    if (type.may_be(Shape::node)) allowed = allowed_nodes(nodes_);
    reading_.problem(at, "expected " + type.description() + ", got " + describe(at.value), allowed,
                     reading_.suggest(at.value.text, known));
    return {};
  }

  const Groups& nodes_;
  const StoryWords& words_;
  bool is_never_;
  Reading& reading_;
};

// All inner tables are of one kind, so any node serves.
NodeShape shape_of(const NodeTable& table) { return table.inner_table(NodeId(0)).shape(); }

class PatternCondition final : public StateCondition {
 public:
  explicit PatternCondition(const Value& pattern) {
    for (const Key& key : pattern.keys) fields_.push_back(key.name);
  }

  void add(const NodeTable& table, StateMatcher matcher) {
    matchers_.emplace_back(shape_of(table).state, std::move(matcher));
  }
  const StateMatcher* find(const NodeTable& table) const {
    for (const auto& [shape, matcher] : matchers_) {
      if (shape == shape_of(table).state) return &matcher;
    }
    return nullptr;
  }

  bool applies_to(const World& world, NodeId node) const override {
    return find(world.table(node)) != nullptr;
  }
  bool holds(const World& world, NodeId node) const override {
    const StateMatcher* matcher = find(world.table(node));
    SIM_ASSERT(matcher != nullptr);
    const std::string data = json(world, node, JsonUse::data);
    if (!matcher->reads_text()) return matcher->matches({data, data});
    return matcher->matches({data, json(world, node, JsonUse::text)});
  }
  std::string actual(const World& world, NodeId node) const override {
    const StateMatcher* matcher = find(world.table(node));
    SIM_ASSERT(matcher != nullptr);
    return matcher->actual({json(world, node, JsonUse::data), json(world, node, JsonUse::text)});
  }

 private:
  std::string json(const World& world, NodeId node, JsonUse use) const {
    const GroupNames names(world.groups(), world.groups().of(node), use);
    std::string out;
    JsonWriter writer(out, &names);
    const NodeTable& table = world.table(node);
    if (use == JsonUse::text && shape_of(table).state->number_pattern != nullptr) {
      table.write_json(world.slot(node),
                       writer);  // write_fields() omits the node's display_number()
    } else {
      table.write_fields(world.slot(node), fields_, writer);
    }
    return out;
  }

  std::vector<std::string> fields_;
  std::vector<std::pair<const StateShape*, StateMatcher>> matchers_;
};

// A node that writes its own JSON has the fields that it writes when it is new.
std::vector<std::string> fields_of(const NodeTable& table) {
  const StateType type(shape_of(table));
  if (!type.may_be(Shape::opaque)) return type.names(Shape::record);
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
  const bool is_never = PatternRules(state, &catalog).is_never;
  const auto read = [&](const Candidate& kind, Reading& problems) {
    return state_pattern::PatternReader(cast.groups, words, is_never, problems)
        .read_state(state, StateType(state_pattern::shape_of(*kind.table)),
                    state_pattern::fields_of(*kind.table),
                    "the state of " + cast.groups.name(kind.node));
  };
  auto out = std::make_shared<state_pattern::PatternCondition>(state.value);
  bool fits = false;
  Candidate closest;  // of those that do not fit; its errors are reported
  size_t best = 0;
  for (const Candidate& kind : state_pattern::candidates(cast, nodes)) {
    if (out->find(*kind.table) != nullptr) continue;
    Reading trial;
    StateMatcher matcher = read(kind, trial);
    if (trial.clean()) {
      out->add(*kind.table, std::move(matcher));
      fits = true;
      continue;
    }
    const size_t score = kind.is_named ? SIZE_MAX : state_pattern::closeness(keys, *kind.table);
    if (score > best) closest = kind;
    best = std::max(best, score);
  }
  if (fits && !closest.is_named) return out;
  if (closest.table == nullptr || state_pattern::shape_of(*closest.table).state == nullptr) {
    refuse_hidden();
  } else {
    read(closest, reading);
  }
  return nullptr;
}

}  // namespace ordain
