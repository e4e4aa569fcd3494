#include "tools/programs/grader/feedback/subject.h"

#include <algorithm>
#include <cctype>

#include "protocols/maelstrom/driver_rules.h"
#include "protocols/maelstrom/facts.h"
#include "protocols/maelstrom/message.h"
#include "sim/base/error.h"
#include "sim/run/export/brief.h"
#include "sim/scenario/json_reader.h"

namespace ordain::grader {
namespace {

bool has_whole_word(const std::string& text, const std::string& word) {
  const auto continues = [&](size_t at) {
    return at < text.size() && std::isalnum(static_cast<unsigned char>(text[at])) != 0;
  };
  for (size_t at = 0; (at = text.find(word, at)) != std::string::npos; ++at) {
    if ((at == 0 || !continues(at - 1)) && !continues(at + word.size())) return true;
  }
  return false;
}

std::optional<Subject> scalar_subject(const std::string& field, const Value& value) {
  if (value.text.empty()) return std::nullopt;
  return Subject{field, value};
}

std::optional<Subject> invariant_subject(const hosting::Invariant& rule, const TraceEvent& fact) {
  std::vector<uint32_t> fields = rule.per;
  for (const hosting::EarlierFact& earlier : rule.earlier) {
    for (const hosting::FieldRelation& relation : earlier.relations) {
      if (relation.comparison == Comparison::equal) fields.push_back(relation.checked);
    }
  }
  for (const uint32_t index : fields) {
    const hosting::DeclaredField& field = hosting::field_at(*rule.type, index);
    if (field.type == hosting::DeclaredField::Type::server) continue;
    return scalar_subject(field.name, maelstrom::member(fields_of_event(fact), field.name));
  }
  return std::nullopt;
}

}  // namespace

bool Subject::occurs_in(const Value& tree) const {
  const auto has_word = [&](const std::string& text) {
    // Facts abbreviate a transaction's long name, and messages do not.
    return value.is(Value::Kind::string) &&
           (has_whole_word(text, value.text) || maelstrom::Txn::named(text).text() == value.text);
  };
  return has_word(tree.text) || maelstrom::member(tree, field).text == value.text ||
         std::ranges::any_of(tree.keys, [&](const Key& key) { return has_word(key.name); }) ||
         std::ranges::any_of(tree.items, [&](const Value& item) { return occurs_in(item); });
}

Value fields_of_event(const TraceEvent& event) {
  const bool is_fact = event.kind == EventKind::fact;
  if (!is_fact && !event.payload) return {};
  try {
    return read_json(is_fact ? to_json(event.fact) : to_json(event.payload), "event");
  } catch (const InputError&) {
    return {};
  }
}

std::string message_fields_text(const Value& fields, size_t most_bytes) {
  Value shown = Value::object();
  for (const bool is_short : {true, false}) {
    for (size_t i = 0; i < fields.keys.size(); ++i) {
      if (fields.items[i].items.empty() == is_short)
        shown.set(fields.keys[i].name, fields.items[i]);
    }
  }
  shown.erase("msg_id");
  shown.erase("in_reply_to");
  return brief(write_value_inline(shown), most_bytes);
}

std::optional<Subject> subject_of(const Violation& violation, const std::vector<TraceEvent>& events,
                                  const hosting::Declarations& declarations) {
  const maelstrom::DriverSignals signals(declarations.driver.value_or(hosting::DeclaredDriver{}));
  const auto rule =
      std::ranges::find(declarations.invariants, violation.property, &hosting::Invariant::name);
  for (size_t i = events.size(); i-- > 1;) {
    const TraceEvent& event = events[i];
    const FactType* type = event.fact.type;
    const bool is_last = event.number == violation.event;
    if (rule != declarations.invariants.end() && type == rule->type &&
        ((is_last && !rule->is_goal()) ||
         std::ranges::count(violation.witnesses, event.number) > 0)) {
      return invariant_subject(*rule, event);
    }
    if ((type == signals.rejects && is_last) ||
        (type == signals.waits && violation.property == "driver_finishes")) {
      if (events[i - 1].fact.type != signals.subject) break;
      const Value named = fields_of_event(events[i - 1]);
      return scalar_subject(maelstrom::member(named, "field").text,
                            maelstrom::member(named, "value"));
    }
  }
  return std::nullopt;
}

std::optional<Subject> pending_subject_of(const Violation& violation) {
  const Fact& fact = violation.subject.fact;
  const std::optional<FactSubject> subject = fact.type != nullptr ? fact.subject() : std::nullopt;
  if (!subject) return std::nullopt;
  const std::string field(subject->name);
  return scalar_subject(field, maelstrom::member(read_json(to_json(fact), "fact"), field));
}

}  // namespace ordain::grader
