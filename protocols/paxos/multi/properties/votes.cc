#include "protocols/paxos/multi/properties/votes.h"

#include <algorithm>

#include "sim/base/quirks/protocols.h"

namespace ordain::multi_paxos {

Votes::Key Votes::key(uint64_t slot, const Ballot& ballot, uint64_t value) const {
  return {slot, ballot, rules_.has(quirk::partial_consensus_checks) ? 0 : value};
}

Votes::Tally& Votes::tally(uint64_t slot, const Ballot& ballot, uint64_t value) {
  if (slot >= slots_.size()) slots_.resize(slot + 1);
  Tally& first = slots_[slot].first;
  if (!first.ballot.valid()) first = {ballot, value};
  if (key(slot, first.ballot, first.value) == key(slot, ballot, value)) return first;
  return others_.try_emplace(key(slot, ballot, value), Tally{ballot, value}).first->second;
}

bool Votes::accept(const Accepted& vote, NodeId acceptor) {
  Tally& at = tally(vote.slot, vote.ballot, vote.value);
  if (at.value != vote.value) return false;  // only with quirk::partial_consensus_checks
  at.standing.add(acceptor);
  at.ever.add(acceptor);
  if (at.complete) return false;
  at.complete = is_quorum(at.standing, vote.slot);
  return at.complete;
}

bool Votes::had_quorum(uint64_t slot, const Ballot& ballot, uint64_t value) const {
  if (slot >= slots_.size()) return false;
  const Tally* at = &slots_[slot].first;
  if (key(slot, at->ballot, at->value) != key(slot, ballot, value)) {
    const auto found = others_.find(key(slot, ballot, value));
    if (found == others_.end()) return false;
    at = &found->second;
  }
  return at->value == value && is_quorum(at->ever, slot);
}

bool Votes::had_quorum(uint64_t slot, uint64_t value) const {
  if (slot < slots_.size() && had_quorum(slot, slots_[slot].first.ballot, value)) return true;
  return std::any_of(others_.begin(), others_.end(), [&](const auto& other) {
    return std::get<0>(other.first) == slot && had_quorum(slot, other.second.ballot, value);
  });
}

const Votes::Decision& Votes::choose(uint64_t slot, const Ballot& ballot, uint64_t value) {
  if (slot >= slots_.size()) slots_.resize(slot + 1);
  Decision& decision = slots_[slot].decision;
  if (!decision.chosen()) decision = {ballot, value};
  if (decision.value == value && ballot < decision.ballot) decision.ballot = ballot;
  return decision;
}

const Votes::Decision& Votes::decision(uint64_t slot) const {
  static const Decision none;
  return slot < slots_.size() ? slots_[slot].decision : none;
}

void Votes::lose(NodeId acceptor) {
  const auto take_back = [&](Tally& at, uint64_t slot) {
    if (!is_quorum(at.standing, slot)) at.standing.remove(acceptor);
  };
  for (uint64_t slot = 1; slot < slots_.size(); ++slot) take_back(slots_[slot].first, slot);
  for (auto& [where, at] : others_) take_back(at, std::get<0>(where));
}

bool Votes::is_quorum(NodeBits voters, uint64_t slot) const {
  return has_majority(voters, configurations_.members(configurations_.in_force(slot)));
}

}  // namespace ordain::multi_paxos
