// A story's condition on the state of a node (sim/scenario/story/state_pattern.h reads it).
#pragma once

#include <memory>
#include <string>

#include "sim/base/id.h"

namespace ordain {

class Binding;
class World;

class StateCondition {
 public:
  virtual ~StateCondition() = default;

  // Returns whether this node's kind has the fields. The other functions of a node require that.
  virtual bool applies_to(const World& world, NodeId node) const = 0;
  // Requires a node that is up.
  virtual bool holds(const World& world, NodeId node) const = 0;
  virtual bool cannot_match() const = 0;
  // Returns the values of the named fields, such as "role = follower", in bounded length.
  virtual std::string actual(const World& world, NodeId node) const = 0;
  // Returns whether it has "same". Nodes agree if shared() gives them equal texts.
  virtual bool compares_nodes() const = 0;
  virtual std::string shared(const World& world, NodeId node) const = 0;
  // Returns it with servers in place of the story's names and roles.
  virtual std::shared_ptr<const StateCondition> bound(Binding& binding) const = 0;
};

}  // namespace ordain
