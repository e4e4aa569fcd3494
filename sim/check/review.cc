#include "sim/check/review.h"

#include <algorithm>

#include "sim/base/text.h"

namespace ordain::detail {

void Registration::begin_review() {
  is_reviewed = true;
  unregistered.names = std::make_shared<std::set<std::string>>();
}

void Registration::note_entry(std::string_view name) const {
  if (unregistered.names) unregistered.names->emplace(name);
}

void Registration::note_own_property(std::string_view name) {
  note_entry(name);
  own_properties.emplace(name, nullptr);
}

void Findings::add(const Findings& more) {
  for (const auto& [text, runs] : more.mistakes) mistakes[text] += runs;
  for (const auto& [text, runs] : more.inputs) inputs[text] += runs;
  runs_without_liveness_property += more.runs_without_liveness_property;
  runs_ending_in_recovery += more.runs_ending_in_recovery;
  by_type.runs += more.by_type.runs;
  for (const auto member : kTypeCounts) {
    for (const auto& [name, times] : more.by_type.*member) (by_type.*member)[name] += times;
  }
}

Reviewer::Reviewer(const Registration& registration, Findings& out)
    : checks_history_(!registration.has_bundled_clients) {
  for (const std::string& text : registration.mistakes) out.mistakes[text] = 1;
  for (const std::string& text : registration.wrong_entries) out.mistakes[text] = 1;
  if (!registration.unregistered.names) return;
  for (const std::string& name : *registration.unregistered.names)
    out.mistakes[name + " is missing, because it was added after registry.add()"] = 1;
}

void Reviewer::watch(const Property& property, const Registration& registration, Findings& out) {
  const auto own = registration.own_properties.find(property.name());
  // A probe that is never reached has its own row in the report.
  if (own == registration.own_properties.end() || property.kind() == PropertyKind::sometimes)
    return;
  std::vector<const FactType*> inputs =
      own->second != nullptr ? std::vector{own->second} : property.facts();
  if (property.wants_operations()) inputs.push_back(nullptr);
  if (inputs.empty()) return;
  std::vector<std::string> names;
  names.reserve(inputs.size());
  for (const FactType* fact : inputs)
    names.push_back(fact != nullptr ? "the fact " + std::string(fact->name) : "an operation");
  // The words must also be true of a property that forbids its fact.
  const std::string text =
      "no node reported " + join(names, " or ") + ", which " + own->first + " checks";
  out.inputs.try_emplace(text);
  for (const FactType* fact : inputs) awaited_.emplace_back(fact, text);
}

std::vector<const FactType*> Reviewer::facts() const {
  std::vector<const FactType*> out;
  for (const auto& [fact, text] : awaited_) {
    if (fact != nullptr) out.push_back(fact);
  }
  return out;
}

void Reviewer::on_input(const FactType* fact, Findings& out) {
  std::erase_if(awaited_, [&](const auto& awaited) {
    if (awaited.first == fact) out.inputs[awaited.second] = 1;
    return awaited.first == fact;
  });
}

void Reviewer::on_operation(const OpRecord& record, Findings& out) {
  on_input(nullptr, out);
  if (!checks_history_ || crashed_.contains(record.client)) return;
  const OpEvent& op = record.op;
  const bool is_invocation = op.phase == OpPhase::invoke;
  const auto [known, is_new] = is_in_flight_.try_emplace({record.client, op.number});
  const char* mistake = nullptr;
  if (is_invocation && op.number == 0) {
    mistake = "a client invoked an operation with the number 0, but numbers count from 1";
  } else if (is_invocation && !is_new) {
    mistake = "a client invoked two operations with the same number, or one operation twice";
  } else if (!is_invocation && is_new) {
    mistake = "a client ended an operation whose number it had not invoked";
  } else if (!is_invocation && !known->second) {
    mistake = "a client ended an operation twice";
  }
  if (mistake != nullptr) out.mistakes[mistake] = 1;
  known->second = is_invocation;
}

}  // namespace ordain::detail
