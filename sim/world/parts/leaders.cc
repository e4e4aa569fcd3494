#include "sim/world/parts/leaders.h"

#include <algorithm>

#include "sim/base/strings.h"

namespace ordain::detail {

Leaders::Leaders(const std::vector<LeaderFact>& facts, size_t groups) : groups_(groups) {
  for (size_t i = 0; i < facts.size(); ++i) groups_.at(i).fact = facts[i];
}

void Leaders::take(const Groups& nodes, uint16_t group, NodeId reporter, const Fact& fact) {
  OfGroup& leader = groups_[group];
  if (leader.fact.several) {
    if (nodes.is_server(reporter)) leader.claims.take(leader.fact, reporter, fact);
    return;
  }
  const uint64_t term =
      leader.fact.term == kNoFactWord ? leader.term + 1 : fact.words[leader.fact.term];
  // Of two ballots of one round, that of the higher node holds, even if it has its quorum first.
  if (term < leader.term || (term == leader.term && leader.node.valid() && reporter < leader.node))
    return;
  leader.node = reporter;
  leader.term = term;
}

void Leaders::note_stop(uint16_t group, NodeId node) {
  if (groups_[group].node == node) groups_[group].node = kNoNode;
  groups_[group].claims.drop(node);
}

bool Leaders::leads(uint16_t group, NodeId node) const {
  const OfGroup& leader = groups_[group];
  return leader.fact.several ? is_listed(node, leader.claims.leaders()) : leader.node == node;
}

bool Leaders::awaits_first_election() const {
  return std::none_of(groups_.begin(), groups_.end(), [](const OfGroup& leader) {
    return leader.term > 0 || leader.node.valid() || leader.fact.several;
  });
}

void Leaders::describe(uint16_t group, ClusterView& view) const {
  view.leader = groups_[group].node;
  view.leaders = groups_[group].claims.leaders();
  view.leader_share = groups_[group].fact.share;
}

}  // namespace ordain::detail
