#include "sim/check/property.h"

#include <algorithm>

#include "sim/base/error.h"
#include "sim/base/rng.h"
#include "sim/base/strings.h"
#include "sim/core/group_names.h"
#include "sim/core/node_error.h"

namespace ordain {

void Report::violated(std::string_view property, std::string reason, const FactEvent& at,
                      std::string_view signature) {
  violated(property, std::move(reason), at.event, at.time, at.node, signature);
}

void Report::violated(std::string_view property, std::string reason, uint64_t event, Time time,
                      NodeId node, std::string_view signature) {
  add({std::string(property), std::move(reason), event, time, node}, signature);
}

void Report::add_verbatim(Violation violation, std::string_view signature) {
  const Groups* groups = std::exchange(groups_, nullptr);
  const uint16_t group = std::exchange(group_, violation.group);
  add(std::move(violation), signature);
  groups_ = groups;
  group_ = group;
}

void Report::add(Violation violation, std::string_view signature) {
  const bool known = std::any_of(violations_.begin(), violations_.end(), [&](const Violation& v) {
    return v.group == group_ && v.property == violation.property;
  });
  if (known) return;
  violation.fingerprint = mix64(name_tag(violation.property) + mix64(name_tag(signature)));
  violation.group = group_;
  if (groups_ != nullptr) {
    const GroupNames names(*groups_, group_);
    violation.reason = names.sentence(violation.reason);
    for (std::string* part : {&violation.claim.observation, &violation.claim.contradiction}) {
      *part = names.sentence(*part);
    }
    if (!violation.pending.empty()) violation.pending = names.sentence(violation.pending);
    for (NodeId* node : {&violation.node, &violation.subject.node}) {
      if (node->valid()) *node = (*groups_)[group_].outside(*node);
    }
  }
  violations_.push_back(std::move(violation));
}

uint64_t& Report::count_of_probe(std::string_view name) {
  const auto known = probes_.find(name);
  return known != probes_.end() ? known->second : probes_[std::string(name)];
}

std::map<std::string, uint64_t> Report::probes() const { return {probes_.begin(), probes_.end()}; }

void Report::locate(const std::string& where) {
  violations_.back().reason.insert(0, (groups_ ? with_story_words(where, *groups_) : where) + ": ");
}

// Quoted text is the user's data, in which "n4" is no node.
void Report::add_diagnosis(size_t index, const std::string& clause) {
  Violation& violation = violations_[index];
  for (size_t at = 0, end = 0; at < clause.size(); at = end) {
    const bool is_quoted = clause[at] == '"';
    end = is_quoted ? closing_quote(clause, at) + 1 : clause.find('"', at);
    const std::string part = clause.substr(at, end - at);
    violation.diagnosis += is_quoted || groups_ == nullptr
                               ? part
                               : GroupNames(*groups_, violation.group).sentence(part);
  }
  if (!clause.empty()) violation.reason += "; " + violation.diagnosis;
}

void Report::undecided(std::string_view property, std::string_view why) {
  undecided(property, why, UndecidedKind::unchecked);
}

void Report::undecided(std::string_view property, std::string_view why, UndecidedKind kind) {
  if (undecided_.find(property) != undecided_.end()) return;
  undecided_.emplace(property, Undecided{kind, std::string(why), std::string(property)});
}

void Report::decided(std::string_view property) {
  const auto said = undecided_.find(property);
  if (said != undecided_.end()) undecided_.erase(said);
}

std::string Report::undecided() const { return undecided_cause().text(); }

Undecided Report::undecided_cause() const {
  return undecided_.empty() ? Undecided{} : undecided_.begin()->second;
}

std::string Undecided::text() const { return property.empty() ? reason : property + ": " + reason; }

void detail::rethrow_from(const Property& property, const std::exception& error) {
  if (is_exception<std::bad_alloc, InternalError, InputError, RunAborted>(error)) throw;
  throw std::runtime_error("the property " + std::string(property.name()) +
                           " threw an exception: " + error.what());
}

}  // namespace ordain
