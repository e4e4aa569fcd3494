#include "sim/program/declared_rule.h"

#include <algorithm>

#include "sim/base/text.h"
#include "sim/fault/comparison.h"

namespace ordain::hosting {

uint64_t word_at(const FactEvent& event, uint32_t field) {
  return field == kReporterField ? event.node.value : event.fact.words[field];
}

bool passes(const FactFilter& filter, const FactEvent& event) {
  return event.fact.type == filter.type &&
         std::all_of(filter.where.begin(), filter.where.end(), [&](const FactCondition& condition) {
           return holds(word_at(event, condition.field), condition.comparison, condition.value);
         });
}

std::string DeclaredRule::condition_text(const DeclaredFact& fact,
                                         const FactCondition& condition) const {
  const DeclaredField& field = field_at(fact, condition.field);
  std::string out = field.name + ' ';
  if (condition.comparison != Comparison::equal) {
    out.append(kComparisonSigns[static_cast<size_t>(condition.comparison)]).append(" ");
  }
  if (field.type == DeclaredField::Type::server) return out + servers[condition.value];
  if (field.type == DeclaredField::Type::integer) {
    return out + std::to_string(static_cast<int64_t>(condition.value));
  }
  JsonWriter writer(out);
  write_word(writer, field, condition.value);
  return out;
}

std::string DeclaredRule::filter_text(const FactFilter& filter) const {
  std::string fields;
  for (const FactCondition& condition : filter.where) {
    fields += (fields.empty() ? "" : ", ") + condition_text(*filter.type, condition);
  }
  return filter.type->own_name + (fields.empty() ? "" : " (" + fields + ')');
}

std::string DeclaredRule::fact_text(const FactEvent& event) const {
  FactFilter exact{static_cast<const DeclaredFact*>(event.fact.type)};
  for (uint32_t i = 0; i < exact.type->fields; ++i) {
    exact.where.push_back({i, Comparison::equal, event.fact.words[i]});
  }
  return filter_text(exact) + " at " + format_seconds(event.time.ns);
}

std::string DeclaredRule::report_text(const FactEvent& event) const {
  return servers[event.node.value] + " reported " + fact_text(event);
}

}  // namespace ordain::hosting
