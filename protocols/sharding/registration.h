// What the registrations of this folder share: schedules of changes.
#pragma once

#include <memory>
#include <vector>

#include "protocols/sharding/ring_change.h"
#include "sim/scenario/protocol.h"

namespace ordain::sharding {

std::shared_ptr<const Table<RingChange>> change_table();

// A problem for each step that cannot be, and for who is `first` on the ring (empty: everybody):
// only servers join that are not there, only those leave that are, and there are never fewer than
// `fewest`.
std::vector<Problem> check_changes(const ClusterPlan& plan, std::vector<NodeId> first,
                                   const std::vector<RingChange>& changes, uint32_t fewest);

// Returns the steps of `changes`, of which only the times are checked.
template <class Config>
std::vector<ScriptedStep> scripted_changes(const ClusterPlan& plan, const std::vector<FactEvent>&) {
  std::vector<ScriptedStep> out;
  Time earliest;
  for (const auto& change : plan.config_as<Config>().changes) {
    earliest = earliest + change.after_low;
    out.push_back({"/changes/" + std::to_string(out.size()), "change", earliest, ""});
  }
  return out;
}

}  // namespace ordain::sharding
