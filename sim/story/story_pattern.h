// The patterns of a story's "when", "expect" and "never", and the events that they match.
#pragma once

#include <set>
#include <tuple>

#include "sim/fault/message_fault.h"
#include "sim/fault/node_condition.h"

namespace ordain {

class StateCondition;  // sim/story/state_condition.h

// A fact, a step, or the sending or receipt of a message.
struct Sighting {
  uint64_t event = 0;
  Time time{};
  NodeRoles node{}, peer{};  // the peer is a message's other end
  FactEvent fact{};
  Payload message{};
  uint16_t channel = 0;
  bool is_receipt = false;
  bool changes_leadership = false;      // so the node counts both as a leader and as a follower
  uint64_t handlers = 0;                // that have run, which tells those of one instant apart
  std::vector<uint32_t> required_by{};  // these `expect` entries

  const NodeRoles& sender() const { return is_receipt ? peer : node; }
  const NodeRoles& receiver() const { return is_receipt ? node : peer; }
  bool is_same_broadcast(const Sighting& other) const {
    return message &&
           std::tie(time, node.id, handlers) == std::tie(other.time, other.node.id, other.handlers);
  }
};

struct StoryPattern {
  Trigger trigger{};  // without its nodes and conditions
  std::vector<Target> node{}, from{}, to{};
  std::shared_ptr<const FieldConditions> where{};
  std::shared_ptr<const StateCondition> state{};  // if set, it takes the place of `trigger`
  bool has_nth = false;
  bool cannot_match = false;    // it contradicts itself
  bool is_server_fact = false;  // its protocol declares that no other node reports it
  // If set, it gives the normal form (quirk::spellings_make_patterns_differ).
  std::function<std::string(const Binding&)> spelling{};
  std::string normal_form{};  // the same for equal patterns of events

  // Sets `normal_form`. Requires that its names and roles are bound.
  void normalise(const Groups& groups);
  bool has_type_of(const Sighting& seen) const;
  bool has_type_of(const StoryPattern& other) const;
  bool matches(const Sighting& seen, const Groups& groups) const;
  // Describes each condition that excludes an event of its type.
  std::vector<std::string> unmet(const Sighting& seen, const Groups& groups) const;

  bool admits_node(const NodeRoles& roles) const;  // at which the event happens
  bool admits_peer(const NodeRoles& roles) const;
  // Returns each server, client and named node, and `nodes`, in each combination of roles.
  std::vector<NodeRoles> possible_roles(const Groups& groups, std::set<NodeId> nodes = {}) const;
};

}  // namespace ordain
