#include "sim/scenario/fact_pattern.h"

#include <algorithm>

#include "sim/base/strings.h"
#include "sim/core/group_names.h"
#include "sim/core/story_words.h"
#include "sim/fault/comparison.h"
#include "sim/scenario/field_bound.h"
#include "sim/scenario/json_reader.h"
#include "sim/scenario/message_pattern.h"
#include "sim/scenario/scenario.h"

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

// Reads an untyped bound (PatternRules) by its spelling: a number, true, a node, a duration, or the
// name of a value.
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

FactCondition read_typed_condition(const At& at, const FactType& type, FactCondition out,
                                   const PatternRules& rules, Reading& reading) {
  const Groups& nodes = reading.nodes();
  TypedField field{type.field_names[out.field], type.formats[out.field], type.number_pattern};
  field.names_parties = nodes[nodes.size() - 1].parties > 0 && !rules.protocols.empty() &&
                        is_listed(&type, rules.protocols.back()->facts);
  FieldBound bound = read_field_bound(at, field, out.comparison, rules, reading);
  out.value = bound.word.value_or(0);
  if (bound.word) return out;
  bound.path.emplace_back(field.name);
  out.text = write_value_inline(at.value);
  out.test = [bounds = std::vector{std::move(bound)},
              groups = std::make_shared<const Groups>(nodes)](const FactEvent& event) {
    return meets_bounds(bounds, GroupNames(*groups, event.group),
                        [&](const NodeNames& names) { return to_json(event.fact, &names); });
  };
  return out;
}

// A story may write a field's stored number, unless it looks like a printed one: 3 is not n3, and 1
// is not t1.
bool keeps_stored_number(const Value& given, const FieldFormat& format, const PatternRules& rules) {
  constexpr uint64_t kFirstPacked = 1 << 16;
  const std::optional<uint64_t> number = parse_u64(given.text);
  if (!given.is(Value::Kind::number) || !number) return false;
  const bool has_names = !is_listed(format.pattern(), {std::string_view(), kUndeclaredPattern});
  if (has_names) return *number >= kFirstPacked;
  if (format.kind == FieldKind::server) return rules.is_trigger || *number == 0;
  if (format.kind == FieldKind::boolean) return *number <= 1;
  if (format.kind == FieldKind::choice) return *number < format.choices().size();
  return format.kind == FieldKind::servers || format.kind == FieldKind::other ||
         format.kind == FieldKind::time;
}

// Where untyped bounds are allowed, they keep their meaning, and the type reads only the others.
FactCondition read_comparison(const At& at, const FactType& type, FactCondition out,
                              const PatternRules& rules, Reading& reading) {
  if (const FieldFormat* format = type.formats[out.field]) {
    const bool orders_servers = format->kind == FieldKind::server && is_ordering(out.comparison) &&
                                reading.nodes().find(at.value.text);
    if (rules.is_typed && !orders_servers && !keeps_stored_number(at.value, *format, rules))
      return read_typed_condition(at, type, out, rules, reading);
    Reading trial;
    trial.set_nodes(reading.nodes());
    read_word(at, type, out.field, out.value, trial);
    if (trial.clean()) return out;
    const size_t problems = trial.count();
    FactCondition typed = read_typed_condition(at, type, out, rules, trial);
    if (trial.count() == problems) return typed;
  }
  read_word(at, type, out.field, out.value, reading);
  return out;
}

void read_condition(const At& at, uint32_t field, const PatternRules& rules, FactPattern& out,
                    Reading& reading) {
  if (!at.value.is(Value::Kind::object)) {
    return out.where.push_back(read_comparison(at, *out.type, {field}, rules, reading));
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
    out.where.push_back(
        read_comparison(at.key(i), *out.type, {field, *comparison}, rules, reading));
  }
}

void read_where(const At& at, const PatternRules& rules, FactPattern& out, Reading& reading) {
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
      read_condition(at.key(i), field, rules, out, reading);
    }
  }
}

// Refuses a "node" that the protocol's declarations rule out.
void check_reporter(const At& at, const FactPattern& pattern, const Protocol& protocol,
                    Reading& reading) {
  const Groups& nodes = reading.nodes();
  const bool is_server = nodes.is_server(pattern.node), is_first = pattern.node == NodeId(0);
  const std::array<std::pair<bool, std::string>, 4> by_reporter{
      {{is_server, "a server"},
       {is_first, nodes.name(NodeId(0))},
       {is_server && !is_first, "a server other than " + nodes.name(NodeId(0))},
       {!is_server, "a client"}}};
  for (const auto& [type, reporter] : protocol.reporters) {
    const auto& [can_report, who] = by_reporter.at(static_cast<size_t>(reporter));
    if (type != pattern.type || can_report) continue;
    std::string suggestion = R"(remove "node")";
    for (uint32_t i = type->fields; i-- > 0;) {
      if (type->formats[i] == nullptr || type->formats[i]->kind != FieldKind::server) continue;
      suggestion = R"(did you mean "where": {)" + to_json(type->field_names[i]) + ": " +
                   to_json(at.value.text) + "}?";
    }
    reading.problem(at, "only " + who + " reports " + std::string(type->name), "", suggestion);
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
  return read_fact_pattern(at, text, facts, nullptr, reading);
}

FactPattern read_fact_pattern(const At& at, const fault_text::When& text,
                              const std::vector<const FactType*>& facts,
                              const MessageCatalog* catalog, Reading& reading) {
  const PatternRules rules(at, catalog);
  FactPattern out;
  for (const Protocol* protocol : rules.protocols) {
    for (const auto& [fact, reporter] : protocol->reporters) {
      if (fact->name == text.fact) out.type = fact;
    }
  }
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
    read_where(text.where.at(), rules, out, reading);
  }
  if (catalog == nullptr || !rules.is_typed) return out;
  const Value* node = at.value.find("node");
  if (rules.protocols.size() == 1 && node != nullptr && out.node.valid()) {
    check_reporter({*node, &at, "/node"}, out, *rules.protocols.front(), reading);
  }
  return out;
}

}  // namespace ordain
