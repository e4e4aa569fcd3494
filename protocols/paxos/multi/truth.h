// The statements of Multi-Paxos (sim/check/statements.h).
#pragma once

#include "protocols/paxos/multi/properties/votes.h"
#include "sim/check/statements.h"

namespace ordain::multi_paxos {

// A slot that is chosen beyond the gap at the end of the committed prefix.
struct ChosenSlot {
  uint64_t slot = 0;
  BOOST_DESCRIBE_CLASS(ChosenSlot, (), (slot), (), ())
};

class ChosenSlots {
 public:
  explicit ChosenSlots(const Setting& setting) : votes_(setting) {}

  void operator()(const FactEvent& event, Statements& now) {
    const Fact& fact = event.fact;
    if (fact.is<DiskLost>()) votes_.lose(event.node);
    if (fact.is<Reconfigured>()) votes_.reconfigure(fact.as<Reconfigured>());
    if (fact.is<Accepted>()) {
      const auto vote = fact.as<Accepted>();
      if (votes_.accept(vote, event.node)) choose(vote.slot, vote.ballot, vote.value, now);
    } else if (fact.is<Chosen>()) {
      const auto claim = fact.as<Chosen>();
      if (votes_.had_quorum(claim.slot, claim.ballot, claim.value))
        choose(claim.slot, claim.ballot, claim.value, now);
    }
  }

 private:
  void choose(uint64_t slot, const Ballot& ballot, uint64_t value, Statements& now) {
    if (votes_.decision(slot).chosen()) return;
    votes_.choose(slot, ballot, value);
    if (slot != prefix_.index + 1) return now.add(ChosenSlot{slot});
    now.remove(prefix_);
    while (votes_.decision(prefix_.index + 1).chosen()) now.remove(ChosenSlot{++prefix_.index});
    now.add(prefix_);
  }

  Votes votes_;
  statement::CommittedPrefix prefix_;
};

}  // namespace ordain::multi_paxos
