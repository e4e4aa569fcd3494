// What may be said of single acceptors from the facts alone, crashes or not.
#pragma once

#include "protocols/paxos/facts.h"
#include "protocols/paxos/properties/promises.h"
#include "protocols/paxos/quorums.h"

namespace ordain::paxos {

using PromiseMonotonic = Promises<Promised, Accepted, Recovered>::Monotonic;
using AcceptBelowPromise = Promises<Promised, Accepted, Recovered>::NothingAcceptedBelow;

struct VoteMonotonic : Hears<VoteMonotonic, Accepted, Recovered> {
  static constexpr PropertyText kText{"vote_monotonic",
                                      "an acceptor never forgets its highest-numbered accepted "
                                      "proposal, even across crashes (2.5)"};
  void on(const auto& told, const FactEvent& at, Report& report) {
    compare(vote_of(told).ballot, at, report);
  }
  void compare(const Ballot& now, const FactEvent& at, Report& report);

  ByNode<Ballot> voted;
  BOOST_DESCRIBE_CLASS(VoteMonotonic, (), (voted), (), ())
};

struct OneVotePerBallot : Hears<OneVotePerBallot, Accepted, Recovered> {
  static constexpr PropertyText kText{"one_vote_per_ballot",
                                      "an acceptor accepts at most one value per ballot"};
  void on(const auto& told, const FactEvent& at, Report& report) {
    compare(vote_of(told), at, report);
  }
  void compare(const Vote& now, const FactEvent& at, Report& report);

  ByNode<Vote> vote;
  BOOST_DESCRIBE_CLASS(OneVotePerBallot, (), (vote), (), ())
};

struct PromiseDurable : Hears<PromiseDurable, Promised, Accepted, Recovered, Proposed> {
  static constexpr PropertyText kText{
      "promise_durable",
      "a proposer sends Accept only after the promises that it counts are durable (2.5)"};
  void on(const Proposed& proposed, const FactEvent& at, Report& report);
  void on(const auto& told, const FactEvent& at, Report&) { promised.note(told, at.node); }

  PromiseLedger promised;
  BOOST_DESCRIBE_CLASS(PromiseDurable, (), (promised), (), ())
};

}  // namespace ordain::paxos
