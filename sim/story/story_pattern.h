// The patterns of a story's "when", "expect" and "never", and the events that they match.
#pragma once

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
  uint64_t handlers = 0;                // that have run, which tells those of one instant apart
  std::vector<uint32_t> required_by{};  // these `expect` entries

  bool is_same_broadcast(const Sighting& other) const {
    return message &&
           std::tie(time, node.id, handlers) == std::tie(other.time, other.node.id, other.handlers);
  }
};

struct StoryPattern {
  Trigger trigger{};  // without its nodes
  std::vector<Target> node{}, from{}, to{};
  std::shared_ptr<const StateCondition> state{};  // if set, it takes the place of `trigger`
  bool has_nth = false;
  std::string identity{};  // the same for equal patterns

  bool has_type_of(const Sighting& seen) const;
  bool matches(const Sighting& seen, const Groups& groups) const;
};

}  // namespace ordain
