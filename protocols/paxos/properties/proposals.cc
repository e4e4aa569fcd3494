#include "protocols/paxos/properties/proposals.h"

#include <algorithm>

#include "sim/check/by_node.h"

namespace ordain::paxos {

void OneValuePerBallot::compare(const Ballot& ballot, Value value, const FactEvent& at,
                                Report& report) {
  const auto [first, fresh] = value_of.emplace(ballot, value);
  if (fresh || first->second == value) return;
  report.violated(name(),
                  std::string("ballot ") + name_of(ballot) + " proposes " + std::to_string(value) +
                      " after it had proposed " + std::to_string(first->second),
                  at);
}

void SafeAt::on(const Proposed& proposed, const FactEvent& at, Report& report) {
  const Ballot ballot = proposed.ballot;
  const Voters& voters = proposed.voters;
  Ballot highest;
  std::map<Value, uint32_t> counts;  // of the votes in the highest ballot below
  for (const auto& [acceptor, vote] : promises_[ballot]) {
    if (!voters.has(acceptor) || !vote.ballot.valid() || vote.ballot >= ballot) continue;
    if (vote.ballot < highest) continue;
    if (vote.ballot > highest) counts.clear();
    highest = vote.ballot;
    ++counts[vote.value];
  }
  if (counts.empty()) return;  // (a)
  auto bound = counts.begin();
  for (auto it = counts.begin(); it != counts.end(); ++it) {
    if (it->second > bound->second) bound = it;
  }
  const bool split = counts.size() > 1;
  if (split && bound->second + quorums_.acceptors < voters.count() + quorums_.fast) return;
  if (bound->first == proposed.value) return;  // (b)
  report.violated(name(),
                  name_of(at.node) + " proposes " + std::to_string(proposed.value) + " in ballot " +
                      name_of(ballot) + " although " + std::to_string(bound->first) +
                      " may have been chosen in ballot " + name_of(highest),
                  at);
}

// A promise without a vote in a lower ballot binds nobody: as if it had not been given.
bool SafeAt::encode(Encoder& out) const {
  std::map<Ballot, Votes> binding;
  for (const auto& [ballot, votes] : promises_) {
    for (const auto& [acceptor, vote] : votes) {
      if (vote.ballot.valid() && vote.ballot < ballot) binding[ballot][acceptor] = vote;
    }
  }
  ordain::encode(out, binding);
  return true;
}

void QuorumDistinct::count(const Voters& voters, uint32_t least, const char* what,
                           const FactEvent& at, Report& report) {
  if (voters.count() >= least) return;
  report.violated(name(),
                  name_of(at.node) + " counts the " + what + " of " + names_of(voters) +
                      " as a quorum of " + std::to_string(least),
                  at, what);
}

}  // namespace ordain::paxos
