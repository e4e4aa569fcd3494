#include "tools/report/pages/evidence_subjects.h"

#include <algorithm>

#include "sim/check/named_call.h"
#include "sim/explore/counterexample/related_steps.h"
#include "sim/run/export/run_values.h"

namespace ordain::report {
namespace {

PageSubject subject_of_key(uint64_t key, const Names& names) {
  return {{"key", with_story_words("k" + std::to_string(key), names.groups())}};
}

// The key of a fact that a scenario declares may be any JSON value.
bool has_numbered_key(const FactType& type) {
  return type.key_word < type.fields && type.formats[type.key_word] != nullptr;
}

PageSubject subject_of_fact(const Fact& fact, uint16_t group, const Names& names) {
  const std::optional<FactSubject> subject = fact.subject();
  if (!subject) return {};
  if (has_numbered_key(*fact.type) && fact.type->subject_words == 1U << fact.type->key_word)
    return subject_of_key(subject->value, names);
  const ValueTree fields = fact_tree(fact, group, names, JsonUse::long_text);
  const bool is_one_member = fact.type->meaning.subject.find(' ') == std::string_view::npos;
  PageSubject out;
  for (const ValueRef field : fields.root().items()) {
    for (uint32_t i = 0; i < fact.type->fields; ++i) {
      if (fact.type->field_names[i] != field.name() || (fact.type->subject_words >> i & 1U) == 0)
        continue;
      std::string& value = out[std::string(is_one_member ? subject->name : field.name())];
      if (!value.empty()) value += '.';  // between the parts of a ballot
      value += print_fields(field);
    }
  }
  return out;
}

std::vector<PageSubject> subject_and_keys(const Fact& fact, uint16_t group, const Names& names) {
  std::vector<PageSubject> out;
  out.push_back(subject_of_fact(fact, group, names));
  if (has_numbered_key(*fact.type))
    out.push_back(subject_of_key(fact.words[fact.type->key_word], names));
  return out;
}

std::vector<PageSubject> subjects_of_event(const TraceEvent& event, const Names& names) {
  if (event.kind == EventKind::fact) return subject_and_keys(event.fact, event.channel, names);
  std::vector<PageSubject> out;
  if (const check::NamedCall* call = check::named_call(event.op)) {
    if (call->key.is_int()) {
      out.push_back(subject_of_key(static_cast<uint64_t>(call->key.number()), names));
    } else if (!call->key.is_nil()) {
      out.emplace_back()["key"] = print_fields(ValueTree::parse(call->key.edn()).root());
    }
  } else if (event.op.body.is<ordain::Transaction>()) {
    for (const TransactionPart& part : event.op.body.as<ordain::Transaction>())
      out.push_back(subject_of_key(part.key, names));
  } else if (event.op.function != Function::call) {
    out.push_back(subject_of_key(event.op.key, names));
  }
  return out;
}

}  // namespace

void EvidenceSubjects::take(const TraceEvent& event) {
  constexpr size_t kMostKept = 100'000;
  if (event.kind != EventKind::fact && event.kind != EventKind::operation) return;
  if (latest_.size() == kMostKept) latest_.pop_front();
  latest_.push_back(event);
}

std::vector<PageSubject> EvidenceSubjects::of(const Violation& violation, const GroupSpec& group,
                                              const Names& names) const {
  constexpr size_t kMostSubjects = 16;
  std::vector<PageSubject> out;
  const auto add = [&](const PageSubject& subject) {
    if (subject.empty() || out.size() == kMostSubjects) return;
    if (std::find(out.begin(), out.end(), subject) == out.end()) out.push_back(subject);
  };
  if (violation.subject.fact.type != nullptr)
    add(subject_of_fact(violation.subject.fact, violation.group, names));
  std::vector<TracedStep> run(1);  // the evidence does not depend on where steps begin
  run.front().effects.assign(latest_.begin(), latest_.end());
  std::vector<const TraceEvent*> events = evidence_events(violation, group, run);
  std::sort(events.begin(), events.end(),
            [](const TraceEvent* a, const TraceEvent* b) { return a->number > b->number; });
  for (const TraceEvent* event : events) {
    for (const PageSubject& subject : subjects_of_event(*event, names)) add(subject);
  }
  return out;
}

}  // namespace ordain::report
