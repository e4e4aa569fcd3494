#include "sim/scenario/state_matcher.h"

#include <algorithm>

#include "sim/base/text.h"
#include "sim/fault/comparison.h"
#include "sim/run/export/brief.h"

namespace ordain {
namespace state_matcher {
namespace {

using Kind = StateMatcher::Kind;

bool is_object(const StateJson& value) { return value.data.starts_with('{'); }
bool is_list(const StateJson& value) { return value.data.starts_with('['); }

// Inside a value with a display name, the data stands in for the text.
std::vector<StateJson> parts_of(const StateJson& value) {
  if (!is_object(value) && !is_list(value)) return {};
  const std::vector<std::string_view> data = json_parts(value.data);
  std::vector<std::string_view> text;
  if (value.text != value.data && value.text.starts_with(value.data[0]))
    text = json_parts(value.text);
  std::vector<StateJson> out(data.size());
  for (size_t i = 0; i < data.size(); ++i)
    out[i] = {data[i], text.size() == data.size() ? text[i] : data[i]};
  return out;
}

std::vector<StateJson> elements_of(const StateJson& list) {
  return is_list(list) ? parts_of(list) : std::vector<StateJson>();
}

StateJson field_of(const StateJson& object, const std::string& name) {
  if (!is_object(object)) return {};
  const std::string key = to_json(name);
  const std::vector<StateJson> parts = parts_of(object);
  for (size_t i = 0; i + 1 < parts.size(); i += 2) {
    if (parts[i].data == key) return parts[i + 1];
  }
  return {};
}

// A map is written as an object or as a list of pairs.
StateJson entry_of(const StateJson& map, const StateMatcher& selector, bool by_value) {
  std::vector<StateJson> parts;
  if (is_object(map)) parts = parts_of(map);
  for (const StateJson& pair : elements_of(map)) {
    for (const StateJson& member : elements_of(pair)) parts.push_back(member);
  }
  for (size_t i = 0; i + 1 < parts.size(); i += 2) {
    if (selector.matches(parts[by_value ? i + 1 : i])) return parts[i + 1];
  }
  return {};
}

// Owns the JSON of a size or column, which is no part of the state's.
struct DerivedJson {
  std::string data, text;
};

StateJson selected(const StateMatcher& by, const StateJson& value, DerivedJson& derived) {
  if (!is_object(value) && !is_list(value)) return {};
  if (by.kind == Kind::field) return field_of(value, by.text);
  if (by.kind >= Kind::entry) return entry_of(value, by.parts[1], by.kind == Kind::entry_by_value);
  if (by.kind == Kind::size) {
    derived.data = std::to_string(json_parts(value.data).size() / (is_object(value) ? 2 : 1));
    return {derived.data, derived.data};
  }
  const std::vector<StateJson> elements = elements_of(value);
  if (by.kind == Kind::element)
    return by.index < elements.size() ? elements[by.index] : StateJson();
  std::vector<std::string> data, text;
  for (const StateJson& element : elements) {
    const StateJson field = field_of(element, by.text);
    data.emplace_back(field.data);
    text.emplace_back(field.text);
  }
  derived = {"[" + join(data, ",") + "]", "[" + join(text, ",") + "]"};
  return {derived.data, derived.text};
}

struct ActualValues {
  std::vector<std::string> unmet, met;

  void add(const StateMatcher& matcher, const StateJson& value, const std::string& path) {
    constexpr size_t kLongestValue = 120;
    const bool is_null = value.data == "null";
    if (matcher.kind == Kind::all && !matcher.shows_whole && !is_null) {
      for (const StateMatcher& part : matcher.parts) add(part, value, path);
    } else if (matcher.kind >= Kind::field && !is_null) {
      DerivedJson derived;
      const std::string step = matcher.kind == Kind::element
                                   ? "[" + std::to_string(matcher.index) + "]"
                                   : (path.empty() ? "" : ".") + matcher.text;
      add(matcher.parts[0], selected(matcher, value, derived), path + step);
    } else {
      (matcher.matches(value) ? met : unmet)
          .push_back(path + " = " + (is_null ? "none" : brief_value(value.text, kLongestValue)));
    }
  }
};

}  // namespace
}  // namespace state_matcher

bool StateMatcher::reads_text() const {
  return kind == Kind::prints || std::any_of(parts.begin(), parts.end(),
                                             [](const auto& part) { return part.reads_text(); });
}

bool StateMatcher::matches(const StateJson& value) const {
  const auto is_met = [&](const StateMatcher& part) { return part.matches(value); };
  switch (kind) {
    case Kind::all:
      return std::all_of(parts.begin(), parts.end(), is_met);
    case Kind::any:
      return std::any_of(parts.begin(), parts.end(), is_met);
    case Kind::none:
      return std::none_of(parts.begin(), parts.end(), is_met);
    case Kind::equals:
      return value.data == text;
    case Kind::prints:
      return value.text == text;
    case Kind::compares: {
      const auto number = parse_state_number(value.data), bound = parse_state_number(text);
      return number && holds(number > bound ? 1 : 0, comparison, bound > number ? 1 : 0);
    }
    case Kind::contains: {
      const std::vector<StateJson> elements = state_matcher::elements_of(value);
      return std::any_of(elements.begin(), elements.end(),
                         [&](const StateJson& element) { return parts[0].matches(element); });
    }
    default: {
      state_matcher::DerivedJson derived;
      return value.data != "null" &&
             parts[0].matches(state_matcher::selected(*this, value, derived));
    }
  }
}

std::string StateMatcher::actual(const StateJson& value) const {
  constexpr size_t kLongest = 300;
  state_matcher::ActualValues values;
  values.add(*this, value, "");
  std::vector<std::string> all = std::move(values.unmet);
  all.insert(all.end(), values.met.begin(), values.met.end());
  all.erase(std::unique(all.begin(), all.end()), all.end());
  return shortened(join(all, ", "), kLongest);
}

std::optional<int128> parse_state_number(std::string_view digits) {
  const bool is_negative = digits.starts_with('-');
  digits.remove_prefix(is_negative ? 1 : 0);
  const std::optional<uint64_t> size = parse_u64(digits);
  if (!size || (digits.starts_with('0') && (is_negative || digits.size() > 1))) return std::nullopt;
  return is_negative ? -int128{*size} : int128{*size};
}

}  // namespace ordain
