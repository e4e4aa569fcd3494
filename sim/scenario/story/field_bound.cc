#include "sim/scenario/story/field_bound.h"

#include <algorithm>
#include <bit>

#include "sim/base/quirks/scenarios.h"
#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/scenario/examples.h"
#include "sim/scenario/json_reader.h"
#include "sim/scenario/scenario.h"
#include "sim/scenario/story/message_pattern.h"
#include "sim/scenario/story/server_words.h"
#include "sim/story/story.h"

namespace ordain {
namespace field_bound {
namespace {

using Kind = Value::Kind;
using Match = Matcher::Kind;

bool has_form(std::string_view text, std::string_view form) {
  for (const char c : form) {
    if (text.empty() || (c == '#' ? text[0] < '1' || text[0] > '9' : text[0] != c)) return false;
    text.remove_prefix(c == '#' ? std::min(text.find_first_not_of("0123456789"), text.size()) : 1);
  }
  return text.empty();
}

Matcher word_matcher(uint64_t word, Comparison comparison) {
  return {Match::word, "", {}, comparison, word};
}

// A fact stores a node by its number in its group.
Matcher server_word(NodeId node, Comparison comparison, const Groups& nodes) {
  return word_matcher(nodes[nodes.of(node)].inside(node).value, comparison);
}

Matcher party_matcher(NodeId node, Comparison comparison, const Groups& nodes) {
  const Group& whole = nodes[nodes.size() - 1];
  return server_matcher(whole.outside(whole.inside(node)), comparison, nodes);
}

class BoundReader {
 public:
  BoundReader(const At& at, const TypedField& field, Comparison comparison,
              const PatternRules& rules, Reading& reading)
      : at_(at),
        given_(at.value),
        field_(field),
        format_(field.shape.format),
        comparison_(comparison),
        rules_(rules),
        reading_(reading) {}

  std::optional<Matcher> read_typed() {
    if (field_.is_struct() && (format_ == nullptr || format_->pattern().empty()))
      return refuse_struct();
    if (format_ == nullptr) return std::nullopt;
    if (given_.is(Kind::null) && format_->is_optional) return unordered({Match::equals, "null"});
    if (std::optional<Matcher> name = read_name()) return name;
    switch (field_.kind()) {
      case FieldKind::number:
      case FieldKind::signed_number:
        return read_integer();
      case FieldKind::time:
        return read_time();
      case FieldKind::boolean:
        if (!given_.is(Kind::boolean)) return refuse("true or false");
        return unordered(exact(given_.flag ? 1 : 0, compact_json(given_)));
      case FieldKind::text:
        if (!given_.is(Kind::string)) return refuse("a string");
        return unordered({Match::equals, compact_json(given_)});
      case FieldKind::choice:
        return read_choice();
      case FieldKind::server:
        return read_server();
      case FieldKind::servers:
      case FieldKind::list:
        if (given_.is(Kind::array) || given_.text == "empty") break;
        return refuse(field_.kind() == FieldKind::list ? "a list"
                                                       : R"(a list such as ["n1", "n2"])");
      case FieldKind::other:
        if (field_.is_struct()) return read_unchecked_name();
    }
    return std::nullopt;
  }

  // Reads a message's field as it is stored.
  std::optional<Matcher> read_stored() {
    using Shape = MessageShape::Kind;
    if (field_.shape.kind == Shape::opaque) return std::nullopt;
    if (field_.is_struct()) return refuse_struct();
    if (field_.shape.kind != Shape::number) return read_typed();
    const std::string json = compact_json(given_);
    if (!parse_quantity(json) && (is_ordering() || !words().find_value(given_.text)))
      reading_.expected(at_, "a whole number");
    return Matcher{Match::stores, json, {}, comparison_};
  }

  // Reads a fact's word by its spelling: a number, true, a node, a duration, or a value's name.
  Matcher read_word() {
    uint64_t word = given_.flag ? 1 : 0;
    if (given_.is(Kind::number)) Codec<uint64_t>::read(at_, word, {}, reading_);
    if (given_.is(Kind::number) || given_.is(Kind::boolean)) return stored_word(word);
    if (const auto node = reading_.nodes().find(given_.text))
      return server_word(*node, comparison_, reading_.nodes());
    if (const auto time = parse_duration(given_.text))
      return stored_word(static_cast<uint64_t>(time->ns));
    const std::vector<std::string> names = names_of_values(*field_.fact, field_.word);
    if (const auto name = std::find(names.begin(), names.end(), given_.text); name != names.end())
      return stored_word(static_cast<uint64_t>(name - names.begin()));
    if (const auto value = words().find_value(given_.text); value && field_.shape.name != "key")
      return stored_word(static_cast<uint64_t>(*value));
    if (const auto key = words().find_key(given_.text)) return stored_word(*key);
    if (auto server = read_server_bound(at_, comparison_, reading_, server_word)) return *server;
    reading_.expected(at_, names.empty() ? "a number, true, false, a node or a duration"
                                         : "one of: " + join(names, ", "));
    return {};
  }

 private:
  bool is_ordering() const { return comparison_ != Comparison::equal; }

  Matcher compared(std::string json) const {
    return {is_ordering() ? Match::compares : Match::equals, std::move(json), {}, comparison_};
  }
  Matcher exact(uint64_t word, std::string json) const {
    return field_.fact != nullptr ? word_matcher(word, comparison_) : compared(std::move(json));
  }

  // In a story, a bit mask is another spelling of its servers.
  Matcher stored_word(uint64_t word) const {
    const Groups& nodes = reading_.nodes();
    if (field_.kind() != FieldKind::servers || !rules_.is_typed || is_ordering() ||
        nodes.size() > 1 || static_cast<uint32_t>(std::bit_width(word)) > nodes[0].servers)
      return word_matcher(word, comparison_);
    Matcher out{Match::set};
    for (NodeId node(0); word != 0; ++node.value, word /= 2) {
      if (word % 2 != 0) out.parts.push_back(server_matcher(node, comparison_, nodes));
    }
    return out;
  }

  Matcher unordered(Matcher matcher) {
    if (is_ordering())
      reading_.problem(at_, "only numbers, durations and nodes have an order", "one of: =, !=");
    return matcher;
  }

  // "none" is null, unless the field can read it otherwise.
  Matcher refuse(const std::string& what, const std::string& allowed = "",
                 std::string suggestion = "") {
    if (given_.text == "none" && (format_->is_optional || field_.kind() == FieldKind::server))
      return unordered(exact(kNoNode.value, "null"));
    reading_.problem(at_,
                     std::string(field_.shape.name) + " is " + what + ", not " + describe(given_),
                     with_comparison(given_, allowed), std::move(suggestion));
    return {};
  }

  Matcher refuse_struct() {
    reading_.problem(at_, std::string(field_.shape.name) + " needs conditions on its own fields",
                     "an object with some of: " + join(field_names(field_.shape), ", "));
    return {};
  }

  Matcher read_unchecked_name() {
    const std::string json = compact_json(given_);
    if (rules_.is_never) {
      reading_.problem(at_,
                       "cannot check that " + std::string(field_.shape.name) + " may be " +
                           describe(given_) + R"(, so "never" could pass by mistake)",
                       "", "compare a single field, as run --verbose prints it");
    }
    if (is_ordering() && parse_quantity(json)) return {Match::stores, json, {}, comparison_};
    return unordered({Match::shows, json});
  }

  // Returns none if the bound is for the field's kind to read.
  std::optional<Matcher> read_name() {
    const bool is_number = field_.kind() == FieldKind::number;
    std::string_view pattern = format_->pattern();
    if (pattern.empty() && is_number && field_.number_pattern != nullptr)
      pattern = field_.number_pattern(field_.shape.name);
    if (pattern.empty() || given_.is(Kind::array) || chosen()) return std::nullopt;
    if (pattern == kUndeclaredPattern) {
      if (!given_.is(Kind::string) || field_.kind() == FieldKind::other ||
          words().find_key(given_.text) || words().find_value(given_.text))
        return std::nullopt;
      return read_unchecked_name();
    }
    if (!fits_pattern(given_.text, pattern)) {
      const std::string_view first = pattern.substr(0, pattern.find('|'));
      return refuse("a name such as " + to_json(replace_all(first, "#", "1")), "",
                    "write it as run --verbose prints it");
    }
    const Matcher name{Match::shows, to_json(given_.text)};
    if (!is_number || !parse_u64(given_.text))
      return unordered({Match::any, "", {compared(compact_json(given_)), name}});
    return is_ordering() ? read_integer() : Matcher{Match::any, "", {read_integer(), name}};
  }

  std::optional<uint64_t> chosen() const {
    if (field_.kind() != FieldKind::choice) return std::nullopt;
    for (const auto& [name, word] : format_->choices()) {
      if (name == given_.text) return word;
    }
    return std::nullopt;
  }

  Matcher read_choice() {
    if (const auto word = chosen()) return unordered(exact(*word, to_json(given_.text)));
    std::vector<std::string> names;
    for (const auto& [name, word] : format_->choices()) names.emplace_back(name);
    return refuse("one of: " + join(names, ", "), "", reading_.suggest(given_.text, names));
  }

  Matcher read_time() {
    if (given_.text == "never") return unordered({Match::shows, compact_json(given_)});
    const std::optional<Duration> time =
        given_.text == "0" ? Duration{} : parse_duration(given_.text);
    if (!time) return refuse(R"(a duration such as "150ms")");
    const std::string digits = std::to_string(time->ns);
    return is_ordering() ? compared(digits) : Matcher{Match::shows, digits};
  }

  Matcher read_server() {
    if (given_.is(Kind::null)) return unordered(exact(kNoNode.value, "null"));
    const Groups& nodes = reading_.nodes();
    const Group& whole = nodes[nodes.size() - 1];
    if (const auto group = nodes.find_group(given_.text); group && *group < whole.parties)
      return unordered(server_matcher(whole.outside(NodeId(*group)), comparison_, nodes));
    Matcher::ForServer for_server = field_.names_parties ? party_matcher : server_matcher;
    // Among several groups, the word of a node depends on the reporter.
    if (field_.fact != nullptr && (nodes.size() == 1 || is_ordering())) for_server = server_word;
    if (auto server = read_server_bound(at_, comparison_, reading_, for_server)) return *server;
    const std::string name = 'n' + given_.text;
    return refuse("a node's name", reading_.allowed_nodes(),
                  nodes.find(name) ? "did you mean " + to_json(name) + "?" : "");
  }

  const StoryWords& words() const {
    static const StoryWords none;
    return reading_.nodes().words() != nullptr ? *reading_.nodes().words() : none;
  }

  // The JSON writer prints a story's words in every field of this name.
  bool prints_key() const {
    return field_.shape.name == "key" && field_.kind() == FieldKind::number;
  }

  std::optional<FieldMeaning> meaning() const {
    if (prints_key()) return FieldMeaning::key;
    bool is_declared = false;
    for (const Protocol* protocol : rules_.protocols) {
      for (const auto& [name, declared] : protocol->field_meanings) {
        if (field_.kind() == FieldKind::signed_number) return FieldMeaning::value;
        if (name == field_.shape.name) return declared;
        is_declared = true;
      }
    }
    if (is_declared) return std::nullopt;
    const bool is_key = given_.is(Kind::string) && !words().find_value(given_.text) &&
                        words().find_key(given_.text);
    return is_key ? FieldMeaning::key : FieldMeaning::value;
  }

  Matcher read_integer() {
    const std::optional<FieldMeaning> holds = meaning();
    if (holds == FieldMeaning::key) return read_key();
    if (holds == FieldMeaning::hash) return read_hash();
    if (const auto value = words().find_value(given_.text); holds && value)
      return unordered(exact(static_cast<uint64_t>(*value), to_json(given_.text)));
    const int128 least = field_.kind() == FieldKind::signed_number ? INT64_MIN : 0;
    const std::optional<int128> number = parse_whole_number(given_.text);
    if (!number || *number < least || *number > format_->most) {
      if (!holds) return refuse("a whole number");
      return refuse("a whole number or a value of the story", "",
                    reading_.suggest(given_.text, words().values));
    }
    if (holds && is_ordering()) return compared(given_.text);  // the story's words have no order
    return exact(static_cast<uint64_t>(*number), given_.text);
  }

  Matcher read_key() {
    const std::optional<uint64_t> number = plain_key_number(given_.text);
    std::optional<uint64_t> key = words().find_key(given_.text);
    const std::string* other = number ? words().key_word(*number) : nullptr;
    if (!key && (other == nullptr || (!prints_key() && given_.is(Kind::number)))) key = number;
    if (!key) {
      std::vector<std::string> keys;
      for (const auto& [each, word] : words().keys) keys.push_back(word);
      return refuse("a key of the story", "",
                    other != nullptr ? "did you mean " + to_json(*other) + "?"
                                     : reading_.suggest(given_.text, keys));
    }
    const Matcher out = exact(*key, std::to_string(*key));
    return key == number ? out : unordered(out);
  }

  bool may_mean_value_zero() const {
    if (rules_.story == nullptr || !rules_.is_never) return false;
    for (const StoryEntry& entry : rules_.story->entries) {
      for (const ActionArgument& argument : entry.arguments) {
        if (argument.type == "value" && argument.text == "0") return true;
      }
    }
    return false;
  }

  // A hash that is as small as a story's numbers is too unlikely to be meant. 0 stands for none.
  Matcher read_hash() {
    const std::optional<uint64_t> hash = parse_u64(given_.text);
    if (!hash || !given_.is(Kind::number) ||
        (*hash == 0 ? may_mean_value_zero() : *hash <= uint64_t{StoryWords::kLargestNumber})) {
      return refuse("a hash", "", R"(compare another field, or give the action an "expect")");
    }
    return exact(*hash, given_.text);
  }

  const At& at_;
  const Value& given_;
  const TypedField& field_;
  const FieldFormat* format_;  // null: unknown
  Comparison comparison_;
  const PatternRules& rules_;
  Reading& reading_;
};

// A story may write a field's stored number, unless it looks like a printed one: 3 is not n3, and 1
// is not t1.
bool keeps_stored_number(const Value& given, const FieldFormat& format, const PatternRules& rules) {
  const std::optional<uint64_t> number = parse_u64(given.text);
  if (!given.is(Value::Kind::number) || !number) return false;
  const bool has_names = !is_listed(format.pattern(), {std::string_view(), kUndeclaredPattern});
  if (has_names) return *number >= kFirstPackedName;
  if (format.kind == FieldKind::server) return rules.is_trigger || *number == 0;
  if (format.kind == FieldKind::boolean) return *number <= 1;
  if (format.kind == FieldKind::choice) return *number < format.choices().size();
  return format.kind == FieldKind::servers || format.kind == FieldKind::other ||
         format.kind == FieldKind::time;
}

}  // namespace
}  // namespace field_bound

PatternRules::PatternRules(const At& pattern, const MessageCatalog* catalog) {
  if (catalog == nullptr) return;
  const Scenario& scenario = catalog->scenario();
  engine = scenario.rules();
  for (const ScenarioGroup& group : scenario.groups)
    protocols.push_back(catalog->registry().find(group.protocol));
  const std::vector<std::string> steps = pointer_steps(pattern.pointer());
  is_typed = steps.size() > 2 && steps[0] == "events" && !engine.has(quirk::untyped_conditions);
  if (!is_typed) return;
  is_trigger = steps[2] == "when";
  is_never = steps[2] == "never";
  story = scenario.groups.back().plan.story.get();
}

// Where a fact's stored words are allowed, they keep their meaning, and the type reads the others.
std::optional<Matcher> read_field_bound(const At& at, const TypedField& field,
                                        Comparison comparison, const PatternRules& rules,
                                        Reading& reading) {
  SIM_ASSERT(comparison != Comparison::not_equal);
  const auto reader = [&](Reading& problems) {
    return field_bound::BoundReader(at, field, comparison, rules, problems);
  };
  if (field.fact == nullptr)
    return rules.is_typed ? reader(reading).read_typed() : reader(reading).read_stored();
  if (field.shape.format == nullptr) return reader(reading).read_word();
  bool is_typed = !field_bound::keeps_stored_number(at.value, *field.shape.format, rules);
  if (!rules.is_typed) {
    Reading stored = trial_reading(reading), typed = trial_reading(reading);
    reader(stored).read_word();
    if (!stored.clean()) reader(typed).read_typed();
    is_typed = !stored.clean() && typed.clean();
  }
  return is_typed ? reader(reading).read_typed() : reader(reading).read_word();
}

std::optional<Matcher> read_server_bound(const At& at, Comparison comparison, Reading& reading,
                                         Matcher::ForServer for_server, uint32_t rank) {
  if (const std::optional<NodeId> node = reading.nodes().find(at.value.text))
    return for_server(*node, comparison, reading.nodes());
  const std::optional<NodeId> placeholder = read_server_ref(at, reading, rank);
  if (!placeholder) return std::nullopt;
  return Matcher{Matcher::Kind::late, "", {}, comparison, placeholder->value, for_server};
}

std::vector<std::string> names_of_values(const FactType& type, uint32_t field) {
  constexpr size_t kMostNames = 32;
  constexpr std::string_view kNoName = "?";  // enum_name() of a value that is none
  std::vector<std::string> out;
  for (Fact fact{&type, {}}; out.size() < kMostNames; ++fact.words[field]) {
    std::string text;
    JsonWriter writer(text);
    fact.write_json(writer);
    const Value written = read_json(text, std::string(type.name));
    const Value* name = written.find(type.field_names[field]);
    if (name == nullptr || !name->is(Value::Kind::string) || name->text == kNoName) break;
    out.push_back(name->text);
  }
  return out;
}

bool fits_pattern(std::string_view text, std::string_view pattern) {
  const size_t bar = pattern.find('|');
  return field_bound::has_form(text, pattern.substr(0, bar)) ||
         (bar != pattern.npos && fits_pattern(text, pattern.substr(bar + 1)));
}

std::string compact_json(const Value& value) {
  const bool is_list = value.is(Value::Kind::array);
  if (value.is(Value::Kind::string)) return to_json(value.text);
  if (!is_list && !value.is(Value::Kind::object)) return write_value_inline(value);
  std::vector<std::string> parts(value.items.size());
  for (size_t i = 0; i < parts.size(); ++i)
    parts[i] = (is_list ? "" : to_json(value.keys[i].name) + ":") + compact_json(value.items[i]);
  return is_list ? "[" + join(parts, ",") + "]" : "{" + join(parts, ",") + "}";
}

}  // namespace ordain
