#include "sim/scenario/fact_pattern.h"

#include <algorithm>

#include "sim/core/story_words.h"
#include "sim/fault/comparison.h"
#include "sim/scenario/json_reader.h"

namespace ordain {
namespace {

std::vector<std::string> names_of(const std::vector<const FactType*>& facts) {
  std::vector<std::string> out;
  for (const FactType* fact : facts) out.emplace_back(fact->name);
  return out;
}

std::vector<std::string> fields_of(const FactType& fact) {
  std::vector<std::string> out;
  for (uint32_t i = 0; i < fact.fields; ++i) out.emplace_back(fact.field_names[i]);
  return out;
}

// The names that a field has by its values, where it is an enumeration; a fact writes them itself.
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

std::optional<uint64_t> story_word(const std::string& text, std::string_view field,
                                   const Groups& nodes) {
  if (nodes.words() == nullptr) return std::nullopt;
  const std::optional<int64_t> value = nodes.words()->find_value(text);
  if (field == "key" || !value) return nodes.words()->find_key(text);
  return static_cast<uint64_t>(*value);
}

// A fact's fields are words; what they may be spelled as: a number, true, a node, a duration, or
// the name of a value.
void read_word(const At& at, const FactType& type, uint32_t field, uint64_t& out,
               Reading& reading) {
  if (at.value.is(Value::Kind::boolean)) {
    out = at.value.flag ? 1 : 0;
  } else if (at.value.is(Value::Kind::number)) {
    Codec<uint64_t>::read(at, out, {}, reading);
  } else if (const auto node = reading.nodes().find(at.value.text); node) {
    const Groups& nodes = reading.nodes();
    out = nodes[nodes.of(*node)].inside(*node).value;  // as its group's facts have it
  } else if (const auto duration = parse_duration(at.value.text); duration) {
    out = static_cast<uint64_t>(duration->ns);
  } else {
    const std::vector<std::string> names = names_of_values(type, field);
    const auto name = std::find(names.begin(), names.end(), at.value.text);
    if (name == names.end()) {
      if (const auto word = story_word(at.value.text, type.field_names[field], reading.nodes())) {
        out = *word;
        return;
      }
      return reading.expected(at, names.empty() ? "a number, true, false, a node or a duration"
                                                : "one of: " + join(names, ", "));
    }
    out = static_cast<uint64_t>(name - names.begin());
  }
}

void read_condition(const At& at, uint32_t field, FactPattern& out, Reading& reading) {
  if (!at.value.is(Value::Kind::object)) {
    read_word(at, *out.type, field,
              out.where.emplace_back(FactCondition{field, Comparison::equal, 0}).value, reading);
    return;
  }
  for (size_t i = 0; i < at.value.items.size(); ++i) {
    const Key& key = at.value.keys[i];
    const std::optional<Comparison> comparison = comparison_named(key.name);
    if (!comparison) {
      reading.problem(key.place, at.pointer(),
                      "unknown comparison " + describe(Value::string(key.name)),
                      "one of: " + join({kComparisonSigns.begin(), kComparisonSigns.end()}, ", "));
      continue;
    }
    FactCondition condition{field, *comparison, 0};
    read_word(at.key(i), *out.type, field, condition.value, reading);
    out.where.push_back(condition);
  }
}

void read_where(const At& at, FactPattern& out, Reading& reading) {
  if (!at.value.is(Value::Kind::object)) return reading.expected(at, "an object");
  const std::vector<std::string> fields = fields_of(*out.type);
  for (size_t i = 0; i < at.value.items.size(); ++i) {
    const Key& key = at.value.keys[i];
    uint32_t field = 0;
    while (field < fields.size() && fields[field] != key.name) ++field;
    if (field == fields.size()) {
      reading.problem(key.place, at.pointer(),
                      "the fact " + std::string(out.type->name) + " has no field " +
                          describe(Value::string(key.name)),
                      "fields: " + join(fields, ", "), reading.suggest(key.name, fields));
    } else {
      read_condition(at.key(i), field, out, reading);
    }
  }
}

}  // namespace

std::string fact_fields_text(const FactType& type) {
  std::vector<std::string> fields = fields_of(type);
  for (uint32_t i = 0; i < type.fields; ++i) {
    const std::vector<std::string> names = names_of_values(type, i);
    if (!names.empty()) fields[i] += " (" + join(names, ", ") + ")";
  }
  return join(fields, ", ");
}

FactPattern read_fact_pattern(const At& at, const fault_text::When& text,
                              const std::vector<const FactType*>& facts, Reading& reading) {
  FactPattern out;
  for (const FactType* fact : facts) {
    if (fact->name == text.fact) out.type = fact;
  }
  if (text.node) out.node = *text.node;
  if (!text.in.empty()) {
    const auto group = reading.nodes().find_group(text.in);
    if (group) {
      out.group = *group;
    } else {
      reading.problem({*at.value.find("in"), &at, "/in"}, "there is no group \"" + text.in + "\"");
    }
  }
  const Value* fact = at.value.find("fact");
  if (out.type == nullptr && fact != nullptr && fact->is(Value::Kind::string)) {
    const std::vector<std::string> names = names_of(facts);
    reading.problem(
        {*fact, &at, "/fact"}, "unknown fact " + describe(*fact),
        names.empty() ? "this protocol reports no facts" : "facts: " + join(names, ", "),
        reading.suggest(text.fact, names));
  }
  if (out.type != nullptr && text.where.value != nullptr) {
    read_where(text.where.at(), out, reading);
  }
  return out;
}

}  // namespace ordain
