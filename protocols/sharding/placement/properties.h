// What the methods of placement promise (Karger et al., 1997: balance and monotonicity).
#pragma once

#include <set>

#include "protocols/sharding/placement/facts.h"
#include "sim/check/hears.h"

namespace ordain::placement {

struct MinimalDisruption : Hears<MinimalDisruption, Placed> {
  static constexpr PropertyText kText{"minimal_disruption",
                                      "keys move only to a joining server or from a leaving one, "
                                      "for each method that guarantees it"};
  void on(const Placed& placed, const FactEvent& at, Report& report);
};

struct Balanced : Hears<Balanced, Requested, Placed> {
  static constexpr PropertyText kText{
      "balanced", "no server's load exceeds the limit that `bound` or `most` sets"};
  explicit Balanced(const Config& config) : bound(config.bound), most(config.most) {}
  void on(const Requested& requested, const FactEvent&, Report&) { of = requested; }
  void on(const Placed& placed, const FactEvent& at, Report& report);

  uint32_t bound;
  uint32_t most;
  Requested of;
  BOOST_DESCRIBE_CLASS(Balanced, (), (of), (), ())
};

struct EverybodyOwns : Hears<EverybodyOwns, Joined> {
  static constexpr PropertyText kText{"everybody_owns",
                                      "each server on the ring has at least one token"};
  void on(const Joined& joined, const FactEvent& at, Report& report);
};

struct DistinctHosts : Hears<DistinctHosts, Joined, Left, ReplicaPlaced> {
  static constexpr PropertyText kText{
      "distinct_hosts",
      "each key has `replicas` distinct hosts on the ring, or all members if there are fewer",
      PropertyKind::always};
  explicit DistinctHosts(const Config& config) : replicas(config.replicas) {}
  void on(const Joined& joined, const FactEvent&, Report&) { members.insert(joined.node); }
  void on(const Left& left, const FactEvent&, Report&) { members.erase(left.node); }
  void on(const ReplicaPlaced& placed, const FactEvent& at, Report& report);
  void on_lifecycle(NodeId node, Lifecycle what, const FactEvent&, Report&) override {
    if (node == NodeId(0) && what == Lifecycle::restarted) members.clear();  // n1 starts over
  }

  uint32_t replicas;
  std::set<NodeId> members;
  std::set<NodeId> hosts;  // of the key that is being reported
  BOOST_DESCRIBE_CLASS(DistinctHosts, (), (replicas, members, hosts), (), ())
};

}  // namespace ordain::placement
