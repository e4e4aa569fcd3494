// What must come once the cluster has healed: every write arrives where it belongs, and replicas
// agree. Servers that are gone for good are excused, and so is everybody if they are too many.
#pragma once

#include <map>
#include <set>
#include <vector>

#include "protocols/sharding/ring/facts.h"
#include "protocols/sharding/ring/properties/causality.h"
#include "protocols/sharding/ring/topology.h"
#include "sim/check/hears.h"

namespace ordain::ring_store {

// Whether a fact tells the last of what there is to tell.
inline bool complete(const Held& held) { return held.place == held.of; }
inline bool complete(const auto&) { return true; }

// Computes the owners of a key without the servers' Topology and Ring: they are the n members whose
// nearest token has the shortest clockwise distance from the key.
NodeBits reference_owners(uint64_t key, NodeBits members, const Config& config);

// Which values each server has on its disk, and whose each key is.
class Replicas {
 public:
  explicit Replicas(const Config& config);

  void on(const Held& held, NodeId server);
  void on(const HandedOver& gone, NodeId server) { values_.erase({server, gone.key}); }
  void on(const RingAdopted& ring, NodeId server);
  void restarted(NodeId server);  // it tells anew what it has
  void heal(const std::vector<NodeId>& core);

  uint32_t gone() const;  // servers outside of the core
  // On the newest ring that the core knows, those of the core.
  NodeBits owners(uint64_t key) const;
  std::set<uint64_t> keys() const;  // that anybody of the core has
  const std::vector<int64_t>& values(NodeId server, uint64_t key) const;

 private:
  void choose_ring();

  Config config_;
  NodeBits core_;
  std::map<NodeId, RingAdopted> rings_;  // by server: its last
  uint64_t ring_ = 0;
  NodeBits members_;                             // of that ring
  mutable std::map<uint64_t, NodeBits> owners_;  // on that ring, by key: a cache
  std::map<std::pair<NodeId, uint64_t>, std::vector<int64_t>> values_;  // by server and key
};

class WritesArrive : public Hears<WritesArrive, Found, Held, HandedOver, RingAdopted> {
 public:
  static constexpr PropertyText kText{
      "writes_arrive",
      "after healing, each acknowledged write or a later version reaches all replicas of its key, "
      "unless w or more servers are lost",
      PropertyKind::eventually};
  explicit WritesArrive(const Config& config) : w_(config.w), replicas_(config) {}
  bool wants_operations() const override { return true; }
  void on(const Found& found, const FactEvent& at, Report&);
  void on(const Held& held, const FactEvent& at, Report&);
  void on(const auto& told, const FactEvent& at, Report&) {
    replicas_.on(told, at.node);
    if (complete(told)) settle();
  }
  void on_operation(const OpRecord& record, Report&) override { causality_.on_operation(record); }
  void on_lifecycle(NodeId node, Lifecycle what, const FactEvent&, Report&) override;
  void on_heal(const std::vector<NodeId>& core) override;
  std::string pending() const override;
  GoalSubject pending_subject() const override;

 private:
  void settle();

  uint32_t w_;
  Causality causality_;
  Replicas replicas_;
  std::set<std::pair<uint64_t, int64_t>> owed_;   // by key
  std::map<uint64_t, std::vector<int64_t>> due_;  // at healing, by key
  std::vector<int64_t> replaced_;                 // by the versions that a server is reporting
};

// New writes set replicas apart again for a moment: what counts is that each key's owners have all
// been equal once since the healing.
class ReplicasEqual : public Hears<ReplicasEqual, Held, HandedOver, RingAdopted> {
 public:
  static constexpr PropertyText kText{"replicas_equal",
                                      "after healing, the replicas of each key converge",
                                      PropertyKind::eventually};
  explicit ReplicasEqual(const Config& config) : replicas_(config) {}
  void on(const auto& told, const FactEvent& at, Report&) {
    replicas_.on(told, at.node);
    if (complete(told)) settle();
  }
  void on_lifecycle(NodeId node, Lifecycle what, const FactEvent&, Report&) override;
  void on_heal(const std::vector<NodeId>& core) override;
  std::string pending() const override;
  GoalSubject pending_subject() const override;

 private:
  void settle();

  Replicas replicas_;
  std::set<uint64_t> owed_;
};

struct RingAgreement : Hears<RingAgreement, RingAdopted> {
  static constexpr PropertyText kText{
      "ring_agreement",
      "servers with the same ring version agree on its members and on each key's owners"};
  void on(const RingAdopted& adopted, const FactEvent& at, Report& report);

  std::map<uint64_t, RingAdopted> rings;  // by number, as it was told first
  BOOST_DESCRIBE_CLASS(RingAgreement, (), (rings), (), ())
};

// With virtual nodes, neighbouring tokens may belong to one server (DeCandia et al., 4.3).
struct DistinctHosts : Hears<DistinctHosts, RingAdopted, HostsChosen> {
  static constexpr PropertyText kText{"distinct_hosts",
                                      "each write goes to n distinct members of the ring; with "
                                      "sloppy quorums, to fewer only if fewer are healthy",
                                      PropertyKind::always};
  explicit DistinctHosts(const Config& config) : n(config.n), sloppy(config.sloppy) {}
  void on(const RingAdopted& ring, const FactEvent& at, Report&) {
    members[at.node] = ring.members;
  }
  void on(const HostsChosen& chosen, const FactEvent& at, Report& report);

  uint32_t n;
  bool sloppy;
  std::map<NodeId, NodeBits> members;  // of the ring that each server knows
  BOOST_DESCRIBE_CLASS(DistinctHosts, (), (n, sloppy, members), (), ())
};

}  // namespace ordain::ring_store
