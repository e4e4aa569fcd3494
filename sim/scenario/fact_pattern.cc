#include "sim/scenario/fact_pattern.h"

#include <algorithm>

#include "sim/base/text.h"
#include "sim/scenario/story/where_reader.h"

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

// A rule compares a fact's words by itself, and asks the matcher about any other condition.
void read_where(const At& at, const PatternRules& rules, FactPattern& out, Reading& reading) {
  const auto is_word = [](const Matcher& part) { return part.kind == Matcher::Kind::word; };
  for (const Matcher& field : read_fact_fields(at, *out.type, rules, reading).parts) {
    const auto word = static_cast<uint32_t>(field.number);
    const Matcher& whole = field.parts.front();
    const auto& parts = whole.kind == Matcher::Kind::all ? whole.parts : field.parts;
    if (std::all_of(parts.begin(), parts.end(), is_word)) {
      for (const Matcher& part : parts) out.where.push_back({word, part.comparison, part.number});
      continue;
    }
    const auto test = [conditions = conditions_of(field),
                       groups = std::make_shared<Groups>(reading.nodes())](const FactEvent& event) {
      return conditions->hold({&event.fact, nullptr, *groups, event.group});
    };
    out.where.push_back(
        {.field = word, .test = test, .text = write_value_inline(*at.value.find(field.text))});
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
  if (const Value* node = at.value.find("node"); node != nullptr && out.node.valid())
    check_reporters({*node, &at, "/node"}, out.type, {out.node}, rules, reading);
  return out;
}

}  // namespace ordain
