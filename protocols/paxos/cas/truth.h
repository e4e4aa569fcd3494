// The statements of CASPaxos (sim/check/statements.h).
#pragma once

#include <map>

#include "protocols/paxos/cas/properties.h"
#include "sim/check/statements.h"

namespace ordain::cas_paxos {

// A quorum has accepted the register's state in the ballot.
struct ChosenState {
  uint64_t key = 0;
  Ballot ballot;
  BOOST_DESCRIBE_CLASS(ChosenState, (), (key, ballot), (), ())
};

// Every operation chooses a state, so only the highest ballots of each register are stated.
class ChosenStates {
 public:
  static constexpr size_t kMostBallots = 32;

  explicit ChosenStates(const paxos::Quorums& quorums) : quorums_(quorums) {}

  void operator()(const FactEvent& event, Statements& now) {
    const Fact& fact = event.fact;
    if (fact.is<Accepted>())
      take(fact.as<Accepted>().key, vote_of(fact.as<Accepted>()), event.node, now);
    if (fact.is<Recovered>())
      take(fact.as<Recovered>().key, vote_of(fact.as<Recovered>()), event.node, now);
  }

 private:
  void take(uint64_t key, const Ballot& vote, NodeId acceptor, Statements& now) {
    ChoiceLedger& ledger = ledgers_.try_emplace(key, ChoiceLedger{quorums_}).first->second;
    if (!vote.valid() || !ledger.accept(vote, acceptor)) return;
    now.add(ChosenState{key, vote});
    if (ledger.chosen.size() <= kMostBallots) return;
    now.remove(ChosenState{key, *ledger.chosen.begin()});
    ledger.chosen.erase(ledger.chosen.begin());
  }

  paxos::Quorums quorums_;
  std::map<uint64_t, ChoiceLedger> ledgers_;
};

}  // namespace ordain::cas_paxos
