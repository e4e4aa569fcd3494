#include "sim/fault/node_condition.h"

#include <algorithm>

#include "sim/base/strings.h"

namespace ordain {

bool NodeRoles::is_within(const Target& target) const {
  if (target.group != kAnyGroup && target.group != group) return false;
  return target.within.empty() || is_listed(id, target.within);
}

bool NodeRoles::is(const Target& target) const {
  if (!is_within(target)) return false;
  switch (target.kind) {
    case TargetKind::nodes:
      return is_listed(id, target.nodes);
    case TargetKind::leader:
      return leads;
    case TargetKind::follower:
    case TargetKind::followers:
      return is_server && is_up && !leads;
    case TargetKind::crashed:
      return is_server && !is_up;
    case TargetKind::paused:
      return is_server && is_paused;
    case TargetKind::any_client:
      return !is_server;
    case TargetKind::reporter:
      return true;
    default:
      return is_server;
  }
}

bool NodeRoles::is_among(const std::vector<Target>& targets) const {
  return targets.empty() || std::any_of(targets.begin(), targets.end(),
                                        [&](const Target& target) { return is(target); });
}

}  // namespace ordain
