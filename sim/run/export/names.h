// What exporters and stories call things: servers n1, n2, ..., clients c1, c2, ..., and each kind
// of node's timers by the names its enum gives them.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "sim/core/group_names.h"
#include "sim/core/trace.h"
#include "sim/run/run_spec.h"

namespace ordain {

class World;

// The nodes of one table: neighbours in the order of ids.
struct NodeKind {
  uint32_t count = 0;
  std::vector<std::string> timers;  // by the number a trace gives them
};

NodeKind node_kind(const NodeTable& table);

// The fact of an event of the trace, as its group reported it.
inline FactEvent fact_of(const TraceEvent& event, const Groups& groups) {
  return {event.fact, groups[event.channel].inside(event.node), event.time, event.number,
          event.channel};
}

class Names {
 public:
  Names(Groups groups, std::vector<NodeKind> kinds);
  explicit Names(const World& world);
  explicit Names(const Cast& cast);

  const Groups& groups() const { return groups_; }
  std::string node(NodeId node) const { return groups_.name(node); }  // "n1", "c1", "shard2.n1"
  std::string timer(NodeId node, uint8_t timer) const;
  // For the nodes in a group's messages, facts and states. Refers to these names.
  GroupNames inside(uint16_t group, JsonUse use = JsonUse::data) const {
    return {groups_, group, use};
  }

 private:
  Groups groups_;
  std::vector<NodeKind> kinds_;
};

}  // namespace ordain
