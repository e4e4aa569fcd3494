// The state of a group right after a violation, for Property::diagnose_violation().
#pragma once

#include <map>
#include <string>

#include "sim/base/bytes.h"
#include "sim/check/node_states.h"

namespace ordain {

struct FinalState {
  NodeStates nodes;
  const std::map<std::string, Bytes>& outputs;  // of Ctx::output(), by name

  // Returns null unless the node is an N that is up.
  template <class N>
  const N* find(NodeId id) const {
    for (const auto& node : nodes.running<N>()) {
      if (node.id == id) return &node.state;
    }
    return nullptr;
  }
};

}  // namespace ordain
