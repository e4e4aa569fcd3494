#include "sim/scenario/field_bound.h"

#include <algorithm>

#include "sim/base/quirks/scenarios.h"
#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/fault/comparison.h"
#include "sim/scenario/json_reader.h"
#include "sim/scenario/message_pattern.h"
#include "sim/scenario/scenario.h"
#include "sim/story/story.h"

namespace ordain {
namespace field_bound {
namespace {

using Kind = Value::Kind;

bool has_form(std::string_view text, std::string_view form) {
  for (const char c : form) {
    if (text.empty() || (c == '#' ? text[0] < '1' || text[0] > '9' : text[0] != c)) return false;
    text.remove_prefix(c == '#' ? std::min(text.find_first_not_of("0123456789"), text.size()) : 1);
  }
  return text.empty();
}

class BoundReader {
 public:
  BoundReader(const At& at, const TypedField& field, const PatternRules& rules, Reading& reading)
      : at_(at), given_(at.value), field_(field), rules_(rules), reading_(reading) {}

  FieldBound read(Comparison comparison) {
    out_.comparison = comparison;
    out_.data = given_;
    if (field_.format == nullptr) {
      read_unchecked();
      return out_;
    }
    out_.kind = field_.format->kind;
    if (given_.is(Kind::null) && field_.format->is_optional) {
      refuse_ordering();
    } else if (!read_name()) {
      read_by_kind();
    }
    return out_;
  }

 private:
  void read_by_kind() {
    switch (out_.kind) {
      case FieldKind::number:
      case FieldKind::signed_number:
        return read_integer();
      case FieldKind::time:
        return read_time();
      case FieldKind::other:
        return read_unchecked();
      case FieldKind::boolean:
        if (!given_.is(Kind::boolean)) return refuse("true or false");
        out_.word = given_.flag ? 1 : 0;
        break;
      case FieldKind::text:
        if (!given_.is(Kind::string)) return refuse("a string");
        break;
      case FieldKind::choice:
        read_choice();
        break;
      case FieldKind::server:
        read_server();
        break;
      case FieldKind::servers:
      case FieldKind::list:
        read_list();
        break;
    }
    refuse_ordering();
  }

  void refuse(const std::string& what, std::string allowed = "", std::string suggestion = "") {
    reading_.problem(at_, std::string(field_.name) + " is " + what + ", not " + describe(given_),
                     std::move(allowed), std::move(suggestion));
  }

  void refuse_ordering() {
    if (!is_ordering(out_.comparison)) return;
    reading_.problem(at_, "only numbers and durations have an order", "one of: =, !=");
  }

  void read_unchecked() {
    if (is_ordering(out_.comparison) && !ordinal_of(given_)) return refuse_ordering();
    out_.printed = given_;
    if (!rules_.is_never || (given_.is(Kind::null) && !field_.is_struct)) return;
    const std::string doubt = "cannot check that " + std::string(field_.name) + " may be " +
                              describe(given_) + R"(, so "never" could pass by mistake)";
    const char* advice = "compare a single field, as run --verbose prints it";
    // Released stories compare the parts of a payload.
    const bool is_opaque = out_.kind == FieldKind::other && !field_.is_struct;
    is_opaque ? reading_.warn(at_, doubt, advice) : reading_.problem(at_, doubt, "", advice);
  }

  // Returns false if the bound is for the field's kind to read.
  bool read_name() {
    std::string_view pattern = field_.format->pattern();
    if (pattern.empty() && out_.kind == FieldKind::number && field_.number_pattern != nullptr)
      pattern = field_.number_pattern(field_.name);
    if (pattern.empty() || given_.is(Kind::array) || chosen()) return false;
    if (pattern == kUndeclaredPattern) {
      if (!given_.is(Kind::string) || words().find_key(given_.text) ||
          words().find_value(given_.text))
        return false;
      read_unchecked();
    } else if (!fits_pattern(given_.text, pattern)) {
      const std::string_view first = pattern.substr(0, pattern.find('|'));
      refuse("a name such as " + to_json(replace_all(first, "#", "1")), "",
             "write it as run --verbose prints it");
    } else if (out_.kind == FieldKind::number && parse_u64(given_.text)) {
      out_.printed = Value::string(given_.text);
      read_integer();
      out_.word.reset();
    } else {
      out_.printed = Value::string(given_.text);
      refuse_ordering();
    }
    return true;
  }

  std::optional<uint64_t> chosen() const {
    if (out_.kind != FieldKind::choice) return std::nullopt;
    for (const auto& [name, word] : field_.format->choices()) {
      if (name == given_.text) return word;
    }
    return std::nullopt;
  }

  void read_choice() {
    out_.word = chosen();
    if (out_.word) return;
    std::vector<std::string> names;
    for (const auto& [name, word] : field_.format->choices()) names.emplace_back(name);
    reading_.problem(at_, "expected one of: " + join(names, ", ") + ", got " + describe(given_), "",
                     reading_.suggest(given_.text, names));
  }

  void read_time() {
    out_.printed = given_;
    if (given_.text == "never") return refuse_ordering();
    const std::optional<Duration> time =
        given_.text == "0" ? Duration{} : parse_duration(given_.text);
    if (!time) return refuse(R"(a duration such as "150ms")");
    out_.data = Value::number(time->ns);
  }

  void read_server() {
    if (given_.is(Kind::null)) {
      out_.word = kNoNode.value;
      return;
    }
    const Groups& nodes = reading_.nodes();
    const Group& whole = nodes[nodes.size() - 1];
    std::optional<NodeId> node = nodes.find(given_.text);
    if (const auto group = nodes.find_group(given_.text); group && *group < whole.parties)
      node = whole.outside(NodeId(*group));
    if (!node) {
      const std::string name = 'n' + given_.text;
      return refuse("a node's name", reading_.allowed_nodes(),
                    nodes.find(name) ? "did you mean " + to_json(name) + "?" : "");
    }
    if (field_.names_parties) node = whole.outside(whole.inside(*node));
    out_.data = Value::string(nodes.name(*node));
    if (nodes.size() == 1) out_.word = node->value;  // otherwise it depends on the reporter's group
  }

  void read_list() {
    const bool is_set = out_.kind == FieldKind::servers;
    if (!given_.is(Kind::array))
      return refuse(is_set ? R"(a list such as ["n1", "n2"])" : "a list");
    TypedField element = field_;
    element.format = is_set ? &kFieldFormat<NodeId> : field_.format->element;
    if (!is_set) out_.printed = given_;
    NodeBits bits;
    std::set<std::string> seen;
    for (size_t i = 0; i < given_.items.size(); ++i) {
      FieldBound one =
          read_field_bound(at_.element(i), element, Comparison::equal, rules_, reading_);
      if (is_set && one.data.is(Kind::null)) reading_.expected(at_.element(i), "a node's name");
      if (one.word) bits.add(NodeId(static_cast<uint32_t>(*one.word)));
      seen.insert(one.data.text);
      out_.data.items[i] = std::move(one.data);
    }
    if (is_set && bits.count() == seen.size()) out_.word = bits.bits;
  }

  const StoryWords& words() const {
    static const StoryWords none;
    return reading_.nodes().words() != nullptr ? *reading_.nodes().words() : none;
  }

  // The JSON writer prints a story's words in every field of this name.
  bool prints_key() const { return field_.name == "key" && out_.kind == FieldKind::number; }

  std::optional<FieldMeaning> meaning() const {
    if (prints_key()) return FieldMeaning::key;
    bool is_declared = false;
    for (const Protocol* protocol : rules_.protocols) {
      for (const auto& [name, declared] : protocol->field_meanings) {
        if (out_.kind == FieldKind::signed_number) return FieldMeaning::value;
        if (name == field_.name) return declared;
        is_declared = true;
      }
    }
    if (is_declared) return std::nullopt;
    const bool is_key = given_.is(Kind::string) && !words().find_value(given_.text) &&
                        words().find_key(given_.text);
    return is_key ? FieldMeaning::key : FieldMeaning::value;
  }

  void read_integer() {
    const std::optional<FieldMeaning> holds = meaning();
    if (holds == FieldMeaning::key) return read_key();
    if (holds == FieldMeaning::hash) return read_hash();
    if (const auto value = words().find_value(given_.text); holds && value) {
      out_.data = Value::string(given_.text);
      out_.word = static_cast<uint64_t>(*value);
      return refuse_ordering();
    }
    const bool is_signed = out_.kind == FieldKind::signed_number;
    const auto number = ordinal_of(Value::number(given_.text));
    const std::string digits = !number     ? ""
                               : is_signed ? std::to_string(static_cast<int64_t>(number->second))
                                           : std::to_string(number->second);
    if (!number || digits != given_.text ||
        (number->first && number->second > field_.format->most)) {
      if (!holds) return refuse("a whole number");
      return refuse("a whole number or a value of the story", "",
                    reading_.suggest(given_.text, words().values));
    }
    out_.data = Value::number(digits);
    if (!holds || !is_ordering(out_.comparison)) out_.word = number->second;
  }

  void read_key() {
    const std::optional<uint64_t> number = plain_key_number(given_.text);
    out_.word = words().find_key(given_.text);
    const std::string* other = number ? words().key_word(*number) : nullptr;
    if (!out_.word && (other == nullptr || (!prints_key() && given_.is(Kind::number))))
      out_.word = number;
    if (!out_.word) {
      std::vector<std::string> keys;
      for (const auto& [key, word] : words().keys) keys.push_back(word);
      return refuse("a key of the story", "",
                    other != nullptr ? "did you mean " + to_json(*other) + "?"
                                     : reading_.suggest(given_.text, keys));
    }
    out_.data = Value::number(std::to_string(*out_.word));
    if (out_.word != number) refuse_ordering();
  }

  // A hash that is as small as a story's numbers is too unlikely to be meant. 0 stands for none.
  void read_hash() {
    const std::optional<uint64_t> hash = parse_u64(given_.text);
    if (!hash || !given_.is(Kind::number) ||
        (*hash == 0 ? rules_.writes_zero : *hash <= uint64_t{StoryWords::kLargestNumber})) {
      return refuse("a hash", "", R"(compare another field, or give the action an "expect")");
    }
    out_.word = hash;
  }

  const At& at_;
  const Value& given_;
  const TypedField& field_;
  const PatternRules& rules_;
  Reading& reading_;
  FieldBound out_;
};

// The same names, for the text that people read.
class PrintedNames final : public NodeNames {
 public:
  explicit PrintedNames(const NodeNames& names) : names_(names) {}

  std::string name(NodeId node) const override { return names_.name(node); }
  JsonUse json_use() const override { return JsonUse::text; }
  std::string sentence(std::string_view text) const override {
    return names_.matched_sentence(text);
  }
  const std::string* key_word(uint64_t key) const override { return names_.key_word(key); }
  const std::string* value_word(int64_t value) const override { return names_.value_word(value); }

 private:
  const NodeNames& names_;
};

const Value* field_at(const Value* value, const std::vector<std::string>& path) {
  for (size_t i = 0; i < path.size() && value != nullptr; ++i) value = value->find(path[i]);
  return value;
}

bool are_equal(FieldKind kind, const Value& a, const Value& b) {
  const auto members = [](const Value& list) {
    std::set<std::string> out;
    for (const Value& item : list.items) out.insert(item.text);
    return out;
  };
  if (kind == FieldKind::servers) return a.kind == b.kind && members(a) == members(b);
  const bool may_be_time = kind == FieldKind::time || kind == FieldKind::other;
  if (may_be_time && ordinal_of(a)) return ordinal_of(a) == ordinal_of(b);
  return write_value_inline(a) == write_value_inline(b);
}

bool meets(const FieldBound& bound, const Value* data, const Value* printed) {
  if (data == nullptr) return false;
  if (is_ordering(bound.comparison)) {
    const auto a = ordinal_of(*data), b = ordinal_of(bound.data);
    return data->is(Kind::number) && a && b &&
           holds(*a > *b ? 1 : 0, bound.comparison, *b > *a ? 1 : 0);
  }
  const bool is_equal =
      are_equal(bound.kind, *data, bound.data) ||
      (bound.printed && printed != nullptr && are_equal(bound.kind, *printed, *bound.printed));
  return is_equal == (bound.comparison == Comparison::equal);
}

}  // namespace
}  // namespace field_bound

PatternRules::PatternRules(const At& pattern, const MessageCatalog* catalog) {
  if (catalog == nullptr) return;
  const Scenario& scenario = catalog->scenario();
  for (const ScenarioGroup& group : scenario.groups)
    protocols.push_back(catalog->registry().find(group.protocol));
  const std::vector<std::string> steps = pointer_steps(pattern.pointer());
  is_typed =
      steps.size() > 2 && steps[0] == "events" && !scenario.rules().has(quirk::untyped_conditions);
  if (!is_typed) return;
  is_trigger = steps[2] == "when";
  is_never = steps[2] == "never";
  const StorySpec* story = scenario.groups.back().plan.story.get();
  if (story == nullptr || !is_never) return;
  for (const StoryEntry& entry : story->entries) {
    for (const ActionArgument& argument : entry.arguments)
      writes_zero = writes_zero || (argument.type == "value" && argument.text == "0");
  }
}

FieldBound read_field_bound(const At& at, const TypedField& field, Comparison comparison,
                            const PatternRules& rules, Reading& reading) {
  return field_bound::BoundReader(at, field, rules, reading).read(comparison);
}

bool meets_bounds(const std::vector<FieldBound>& bounds, const NodeNames& names,
                  const std::function<std::string(const NodeNames&)>& json) {
  using field_bound::field_at;
  const Value data = read_json(json(names), "fields");
  Value printed;
  return std::all_of(bounds.begin(), bounds.end(), [&](const FieldBound& bound) {
    if (bound.printed && printed.is(Value::Kind::null)) {
      printed =
          read_json(replace_all(json(field_bound::PrintedNames(names)), kLabelMark, ""), "fields");
    }
    return field_bound::meets(bound, field_at(&data, bound.path), field_at(&printed, bound.path));
  });
}

std::optional<std::pair<bool, uint64_t>> ordinal_of(const Value& value) {
  if (value.is(Value::Kind::string)) {
    const std::optional<Duration> time = parse_duration(value.text);
    if (!time) return std::nullopt;
    return std::pair(time->ns >= 0, static_cast<uint64_t>(time->ns));
  }
  const bool negative = value.text.starts_with('-');
  const auto size = parse_u64(std::string_view(value.text).substr(negative ? 1 : 0));
  if (!size) return std::nullopt;
  return std::pair(!negative || *size == 0, negative ? 0 - *size : *size);
}

bool fits_pattern(std::string_view text, std::string_view pattern) {
  const size_t bar = pattern.find('|');
  return field_bound::has_form(text, pattern.substr(0, bar)) ||
         (bar != pattern.npos && fits_pattern(text, pattern.substr(bar + 1)));
}

bool is_ordering(Comparison comparison) {
  return comparison != Comparison::equal && comparison != Comparison::not_equal;
}

}  // namespace ordain
