#include "sim/scenario/story/matcher.h"

#include <algorithm>
#include <set>

#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/fault/comparison.h"
#include "sim/run/export/value_text.h"
#include "sim/story/late_servers.h"

namespace ordain {
namespace matching {
namespace {

using Kind = Matcher::Kind;

constexpr MatchedValue kAbsent{.is_absent = true};

bool is_object(const MatchedValue& value) { return value.data.is(ValueKind::record); }
bool is_list(const MatchedValue& value) { return value.data.is(ValueKind::list); }
std::string_view json_of(ValueRef value) { return value ? value.json() : "null"; }

// Inside a value with a display name, the data stands in for the text.
std::vector<MatchedValue> parts_of(const MatchedValue& value) {
  const std::vector<ValueRef> data = value.data.items();
  std::vector<ValueRef> text;
  if (value.text != value.data && value.text.kind() == value.data.kind()) text = value.text.items();
  std::vector<MatchedValue> out(data.size());
  for (size_t i = 0; i < data.size(); ++i)
    out[i] = {data[i], text.size() == data.size() ? text[i] : data[i]};
  return out;
}

std::vector<MatchedValue> elements_of(const MatchedValue& list) {
  return is_list(list) ? parts_of(list) : std::vector<MatchedValue>();
}

MatchedValue field_of(const MatchedValue& object, const std::string& name) {
  if (!is_object(object)) return kAbsent;
  const std::string key = to_json(name);
  for (const MatchedValue& member : parts_of(object)) {
    if (member.data.key().json() == key) return member;
  }
  return kAbsent;
}

// A map is written as an object or as a list of pairs.
MatchedValue entry_of(const MatchedValue& map, const Matcher& selector, bool by_value) {
  std::vector<MatchedValue> parts;
  for (const MatchedValue& item : parts_of(map)) {
    if (is_object(map)) {
      parts.insert(parts.end(), {{item.data.key(), item.text.key()}, item});
    } else {
      for (const MatchedValue& member : elements_of(item)) parts.push_back(member);
    }
  }
  for (size_t i = 0; i + 1 < parts.size(); i += 2) {
    if (selector.matches(parts[by_value ? i + 1 : i])) return parts[i + 1];
  }
  return kAbsent;
}

// Owns a size or column, which is no part of the value's trees.
struct DerivedValue {
  ValueTree data, text;
};

Kind kind_for(const Matcher& matcher, const MatchedValue& value) {
  if (matcher.kind != Kind::member) return matcher.kind;
  if (!is_list(value)) return Kind::field;
  if (matcher.text == "size") return Kind::size;
  return matcher.text == "contains" ? Kind::contains : Kind::column;
}

MatchedValue selected(const Matcher& by, const MatchedValue& value, DerivedValue& derived) {
  const Kind kind = kind_for(by, value);
  if (kind == Kind::fact_field) {
    const MatchedValue field = field_of(value, by.text);
    return {field.data, field.text, value.words + by.number};
  }
  if (!is_object(value) && !is_list(value)) return kAbsent;
  if (kind == Kind::field) return field_of(value, by.text);
  if (kind >= Kind::entry) return entry_of(value, by.parts[1], kind == Kind::entry_by_value);
  if (kind == Kind::size) {
    derived.data = ValueTree::of(value.data.size());
    return {derived.data.root(), derived.data.root()};
  }
  std::vector<MatchedValue> fields = elements_of(value);
  for (MatchedValue& element : fields) element = field_of(element, by.text);
  const auto column = [&](ValueRef MatchedValue::*form) {
    return ValueTree::written(nullptr, [&](JsonWriter& out) {
      out.begin_array();
      for (const MatchedValue& field : fields) ValueTree::copy(out, field.*form);
      out.end_array();
    });
  };
  derived = {column(&MatchedValue::data), column(&MatchedValue::text)};
  return {derived.data.root(), derived.text.root()};
}

bool compares(int128 number, Comparison comparison, int128 bound) {
  return holds(number > bound ? 1 : 0, comparison, bound > number ? 1 : 0);
}

bool compares_literally(std::string_view json, const Matcher& with) {
  const auto bound = parse_quantity(with.text), number = bound ? parse_quantity(json) : bound;
  if (number && bound) return compares(*number, with.comparison, *bound);
  return with.comparison == Comparison::equal && json == with.text;
}

bool has_elements(const MatchedValue& list, const Matcher& wanted) {
  const std::vector<MatchedValue> elements = elements_of(list);
  const std::vector<Matcher>& parts = wanted.parts;
  const auto is_found = [&](const Matcher& part) {
    return std::any_of(elements.begin(), elements.end(),
                       [&](const MatchedValue& element) { return part.matches(element); });
  };
  const auto is_wanted = [&](const MatchedValue& element) {
    return std::any_of(parts.begin(), parts.end(),
                       [&](const Matcher& part) { return part.matches(element); });
  };
  if (kind_for(wanted, list) == Kind::contains) return is_found(parts[0]);
  if (!is_list(list) || (elements.size() != parts.size() && !wanted.allows_repeats)) return false;
  if (wanted.kind == Kind::list)
    return std::equal(parts.begin(), parts.end(), elements.begin(), std::mem_fn(&Matcher::matches));
  return std::all_of(parts.begin(), parts.end(), is_found) &&
         std::all_of(elements.begin(), elements.end(), is_wanted);
}

struct ActualValues {
  std::vector<std::string> unmet, met;

  void add(const Matcher& matcher, const MatchedValue& value, const std::string& path) {
    const Kind kind = kind_for(matcher, value);
    const bool is_whole = matcher.shows_whole || value.data.is_none();
    if (kind == Kind::all && !is_whole) {
      for (const Matcher& part : matcher.parts) add(part, value, path);
    } else if (kind == Kind::list && !is_whole && is_list(value)) {
      std::vector<MatchedValue> elements = elements_of(value);
      show(elements.size() == matcher.parts.size(), ValueTree::of(elements.size()).root(),
           path + ".size");
      elements.resize(matcher.parts.size());
      for (size_t i = 0; i < elements.size(); ++i)
        add(matcher.parts[i], elements[i], path + "[" + std::to_string(i) + "]");
    } else if (kind >= Kind::field && !is_whole) {
      DerivedValue derived;
      const MatchedValue inner = selected(matcher, value, derived);
      const std::string longer = path + (path.empty() ? "" : ".") + matcher.text;
      if (inner.is_absent && matcher.needs_presence)
        return unmet.push_back("the lack of " + longer);
      add(matcher.parts[0], inner, longer);
    } else {
      show(matcher.matches(value), value.text, path);
    }
  }

  void show(bool is_met, ValueRef value, const std::string& path) {
    constexpr size_t kLongestValue = 120;
    (is_met ? met : unmet)
        .push_back(path + " = " + (value.is_none() ? "none" : print_value(value, kLongestValue)));
  }
};

// Adds the normal form of each condition that the matcher requires of the value at `path`.
void add_normal_forms(const Matcher& matcher, std::string path, std::set<std::string>& out) {
  const Kind kind = matcher.kind;
  if (kind == Kind::all || (kind == Kind::any && matcher.parts.size() == 1)) {
    for (const Matcher& part : matcher.parts) add_normal_forms(part, path, out);
    return;
  }
  const bool is_word = kind == Kind::word;
  path += "/" + std::to_string(static_cast<int>(is_word ? Kind::compares : kind)) +
          kComparisonSigns.at(static_cast<size_t>(matcher.comparison)) +
          to_json(is_word ? std::to_string(matcher.number) : matcher.text);
  if (matcher.needs_presence) out.insert(path);
  if (kind >= Kind::field) return add_normal_forms(matcher.parts[0], path, out);
  std::vector<std::string> parts;
  parts.reserve(matcher.parts.size());
  for (const Matcher& part : matcher.parts) parts.push_back(part.normal_form());
  if (kind != Kind::list) std::sort(parts.begin(), parts.end());
  if (matcher.allows_repeats) parts.erase(std::unique(parts.begin(), parts.end()), parts.end());
  out.insert(path + "(" + join(parts, ";") + ")");
}

}  // namespace
}  // namespace matching

bool Matcher::cannot_match() const {
  if (is_impossible) return true;
  return kind != Kind::any && kind != Kind::none &&
         std::any_of(parts.begin(), parts.end(), std::mem_fn(&Matcher::cannot_match));
}

bool Matcher::has(Kind wanted) const {
  return kind == wanted || std::any_of(parts.begin(), parts.end(),
                                       [&](const Matcher& part) { return part.has(wanted); });
}

Matcher::Reads Matcher::reads() const {
  if (kind == Kind::prints || kind == Kind::shows) return Reads::text;
  const bool needs_no_json = kind <= Kind::none || kind == Kind::word || kind == Kind::fact_field;
  Reads out = needs_no_json ? Reads::words : Reads::data;
  for (const Matcher& part : parts) out = std::max(out, part.reads());
  return out;
}

bool Matcher::matches(const MatchedValue& value) const {
  SIM_ASSERT(kind != Kind::late);
  const auto is_met = [&](const Matcher& part) { return part.matches(value); };
  switch (matching::kind_for(*this, value)) {
    case Kind::all:
      return std::all_of(parts.begin(), parts.end(), is_met);
    case Kind::any:
      return std::any_of(parts.begin(), parts.end(), is_met);
    case Kind::none:
      return std::none_of(parts.begin(), parts.end(), is_met);
    case Kind::equals:
      return matching::json_of(value.data) == text;
    case Kind::prints:
      return matching::json_of(value.text) == text;
    case Kind::compares: {
      const auto found = parse_whole_number(value.data.json()), bound = parse_whole_number(text);
      return found && bound && matching::compares(*found, comparison, *bound);
    }
    case Kind::word:
      return holds(*value.words, comparison, number);
    case Kind::stores:
      return matching::compares_literally(matching::json_of(value.data), *this);
    case Kind::shows:
      return matching::compares_literally(matching::json_of(value.data), *this) ||
             matching::compares_literally(
                 replace_all(matching::json_of(value.text), kLabelMark, ""), *this);
    case Kind::same:  // an opaque value may have a field of that name
      return matching::field_of(value, "same").data.json() != "false";
    case Kind::contains:
    case Kind::list:
    case Kind::set:
      return matching::has_elements(value, *this);
    default: {
      if (value.data.is_none() && kind != Kind::fact_field) return false;
      matching::DerivedValue derived;
      const MatchedValue inner = matching::selected(*this, value, derived);
      return !(inner.is_absent && needs_presence) && parts[0].matches(inner);
    }
  }
}

std::string Matcher::shared(const MatchedValue& value) const {
  if (kind == Kind::same)
    return matching::field_of(value, "same").is_absent
               ? std::string(matching::json_of(value.data)) + ","
               : "";
  if (!has(Kind::same)) return "";
  matching::DerivedValue derived;
  if (kind >= Kind::field) return parts[0].shared(matching::selected(*this, value, derived));
  std::vector<MatchedValue> values;
  if (kind == Kind::list) values = matching::elements_of(value);
  values.resize(parts.size(), value);
  std::string out;
  for (size_t i = 0; i < parts.size(); ++i) out += parts[i].shared(values[i]);
  return out;
}

std::vector<std::string> Matcher::unmet(const MatchedValue& value) const {
  matching::ActualValues values;
  values.add(*this, value, "");
  values.unmet.erase(std::unique(values.unmet.begin(), values.unmet.end()), values.unmet.end());
  return values.unmet;
}

std::string Matcher::actual(const MatchedValue& value) const {
  constexpr size_t kLongest = 300;
  matching::ActualValues values;
  values.add(*this, value, "");
  std::vector<std::string> all = std::move(values.unmet);
  all.insert(all.end(), values.met.begin(), values.met.end());
  all.erase(std::unique(all.begin(), all.end()), all.end());
  return shortened(join(all, ", "), kLongest);
}

// In a list, a name gives way to those of its servers that the list lacks.
void Matcher::bind(Binding& binding) {
  const auto placeholder = [](const Matcher& late) {
    return NodeId(static_cast<uint32_t>(late.number));
  };
  if (kind == Kind::late) {
    *this = for_server(binding.one(placeholder(*this)), comparison, binding.nodes());
    return;
  }
  std::vector<Matcher> bound;
  for (const Matcher& part : parts) {
    if (part.kind != Kind::late || (kind != Kind::list && kind != Kind::set)) {
      bound.emplace_back(part).bind(binding);
      continue;
    }
    for (const NodeId server : binding.servers(placeholder(part))) {
      const Matcher one = part.for_server(server, part.comparison, binding.nodes());
      const auto is_same = [&](const Matcher& other) {
        return other.normal_form() == one.normal_form();
      };
      if (std::none_of(parts.begin(), parts.end(), is_same) &&
          std::none_of(bound.begin(), bound.end(), is_same))
        bound.push_back(one);
    }
  }
  parts = std::move(bound);
  if (kind == Kind::none && parts.size() == 1) *this = negation_of(parts[0]);
}

std::string Matcher::normal_form() const {
  std::set<std::string> conditions;
  matching::add_normal_forms(*this, "", conditions);
  return join({conditions.begin(), conditions.end()}, ",");
}

Matcher negation_of(Matcher matcher) {
  if (matcher.kind != Matcher::Kind::word || matcher.comparison != Comparison::equal)
    return {Matcher::Kind::none, "", {std::move(matcher)}};
  matcher.comparison = Comparison::not_equal;
  return matcher;
}

Matcher server_matcher(NodeId node, Comparison comparison, const Groups& nodes) {
  if (comparison == Comparison::equal) return {Matcher::Kind::equals, to_json(nodes.name(node))};
  Matcher out{Matcher::Kind::any};
  for (const std::vector<NodeId>& some : {nodes.servers(), nodes.clients()}) {
    for (const NodeId other : some) {
      if (holds(other.value, comparison, node.value))
        out.parts.push_back(server_matcher(other, Comparison::equal, nodes));
    }
  }
  return out;
}

std::optional<int128> parse_whole_number(std::string_view digits) {
  const bool is_negative = digits.starts_with('-');
  digits.remove_prefix(is_negative ? 1 : 0);
  const std::optional<uint64_t> size = parse_u64(digits);
  if (!size || (digits.starts_with('0') && (is_negative || digits.size() > 1))) return std::nullopt;
  return is_negative ? -int128{*size} : int128{*size};
}

std::optional<int128> parse_quantity(std::string_view json) {
  if (!json.starts_with('"')) return parse_whole_number(json == "-0" ? "0" : json);
  const std::optional<Duration> time = parse_duration(json.substr(1, json.size() - 2));
  return time ? std::optional<int128>(time->ns) : std::nullopt;
}

}  // namespace ordain
