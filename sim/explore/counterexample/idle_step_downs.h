// Real servers log a line such as "became follower" at each start and in each term. Such a
// `stepped_down` says nothing unless the server was a leader.
#pragma once

#include <set>

#include "sim/core/trace.h"
#include "sim/fault/declared_facts.h"

namespace ordain {

class IdleStepDowns {
 public:
  // Returns whether the event is one. Requires the crashes and facts in their order.
  bool take(const TraceEvent& event) {
    if (event.kind == EventKind::crash) leaders_.erase(event.node);
    if (event.kind != EventKind::fact) return false;
    if (elects(event)) leaders_.insert(event.node);
    return event.fact.type->meaning.role == kFollowerRole && leaders_.extract(event.node).empty();
  }
  // Requires a fact.
  static bool elects(const TraceEvent& event) {
    return event.fact.type->tag == LeaderFact{}.tag || event.fact.type->meaning.role == kLeaderRole;
  }

 private:
  std::multiset<NodeId> leaders_;  // a server may lead several shards
};

}  // namespace ordain
