// Binds the names and roles in a story's fault (sim/story/late_servers.h).
#pragma once

#include "sim/scenario/fault_reader.h"
#include "sim/scenario/story/server_words.h"

namespace ordain {

Unbound<FaultRule> read_late_fault(const At& at, const FaultContext& context, Reading& reading);

// The groups of a partition, or the peers of twins.
class LateSides {
 public:
  using Sides = std::vector<std::vector<NodeId>>;

  // `sides` were read from `list`.
  LateSides(const Value& list, Sides sides, const Groups& nodes);

  // A name or role that stands outside any inner list makes a side for each of its servers.
  Sides bound(const Binding& binding) const;
  // Reports the problem, now or at each binding, unless the sides fit.
  void require(const At& at, bool (*fit)(const Sides&), const Problem& problem,
               Reading& reading) const;

 private:
  Sides sides_;
  std::vector<NodeId> single_;  // for each side, its only word's node or placeholder, or kNoNode
};

}  // namespace ordain
