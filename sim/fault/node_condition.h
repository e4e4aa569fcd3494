// What faults and their targets may ask about one node at one moment.
#pragma once

#include "sim/fault/action.h"

namespace ordain {

struct NodeRoles {
  NodeId id{};
  uint16_t group = 0;
  bool is_server = false, is_up = false, is_paused = false, leads = false;

  bool is_within(const Target& target) const;  // its group and its region
  // A target that chooses one node of a kind stands for all of that kind.
  bool is(const Target& target) const;
  bool is_among(const std::vector<Target>& targets) const;  // an empty list has every node
};

struct NodeCondition : NodeRoles {
  bool has_power = false;  // it is up, or was only killed
  bool has_disk = false, is_slow = false, has_frozen_clock = false, is_faulty = false;
};

}  // namespace ordain
