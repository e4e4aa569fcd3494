// The leaders of each group, by the facts that its servers have reported.
#pragma once

#include "sim/fault/leader_claims.h"
#include "sim/fault/targets.h"

namespace ordain::detail {

class Leaders {
 public:
  Leaders(const std::vector<LeaderFact>& facts, size_t groups);

  [[gnu::always_inline]] bool may_change_by(uint16_t group, const Fact& fact) const {
    const LeaderFact& declared = groups_[group].fact;
    return declared.several || fact.type->tag == declared.tag;
  }
  // Requires may_change_by().
  void take(const Groups& nodes, uint16_t group, NodeId reporter, const Fact& fact);
  void note_stop(uint16_t group, NodeId node);

  const LeaderFact& fact(uint16_t group) const { return groups_[group].fact; }
  bool leads(uint16_t group, NodeId node) const;
  bool awaits_first_election() const;
  void describe(uint16_t group, ClusterView& view) const;

 private:
  struct OfGroup {
    LeaderFact fact;
    NodeId node;
    uint64_t term = 0;
    LeaderClaims claims;  // in place of `node` and `term`, with LeaderFact::several
  };
  std::vector<OfGroup> groups_;
};

}  // namespace ordain::detail
