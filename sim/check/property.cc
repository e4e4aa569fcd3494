#include "sim/check/property.h"

#include <algorithm>

#include "sim/base/rng.h"
#include "sim/core/group_names.h"

namespace ordain {

void Report::violated(std::string_view property, std::string reason, const FactEvent& at,
                      std::string_view signature) {
  violated(property, std::move(reason), at.event, at.time, at.node, signature);
}

void Report::violated(std::string_view property, std::string reason, uint64_t event, Time time,
                      NodeId node, std::string_view signature) {
  const bool known = std::any_of(violations_.begin(), violations_.end(), [&](const Violation& v) {
    return v.group == group_ && v.property == property;
  });
  if (known) return;
  const uint64_t fingerprint = mix64(name_tag(property) + mix64(name_tag(signature)));
  if (groups_ != nullptr) {
    reason = GroupNames(*groups_, group_).sentence(reason);
    if (node.valid()) node = (*groups_)[group_].outside(node);
  }
  violations_.push_back(
      {std::string(property), std::move(reason), event, time, node, fingerprint, group_});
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

}  // namespace ordain
