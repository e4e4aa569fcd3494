// What Paxos Commit says, and what it writes down beside the records of every participant
// (dt_log.h). A message of Paxos is about all instances of a transaction at once, one for each
// participant.
#pragma once

#include <compare>
#include <map>

#include "protocols/commit/transaction.h"

namespace ordain::paxos_commit {

using commit::Outcome;
using commit::Parties;
using commit::Txn;
using commit::Vote;

// Ballot 0 is the participants' own. A higher one belongs to a leader, in one of its lives: that is
// on its disk already, so that the round need not be.
struct Ballot {
  uint64_t round = 0;
  NodeId leader;
  uint64_t life = 0;
  friend auto operator<=>(const Ballot&, const Ballot&) = default;
  BOOST_DESCRIBE_CLASS(Ballot, (), (round, leader, life), (), ())
};
std::string display_name(const Ballot& ballot);
inline std::string_view display_pattern(const Ballot* /*type*/) { return "#.n#|#.n#/restart#|0"; }

// A value for each instance, by participant: "aborted" is a no, "prepared" any other vote.
using Votes = std::map<NodeId, Vote>;

// Who takes part, and who asked them to.
struct Roster {
  NodeId coordinator;
  Parties participants;
  BOOST_DESCRIBE_CLASS(Roster, (), (coordinator, participants), (), ())
};

// From the coordinator: vote.
struct Prepare {
  Txn txn;
  Parties participants;
  BOOST_DESCRIBE_CLASS(Prepare, (), (txn, participants), (), ())
};
// Phase 2a of ballot 0, from a participant in its own instance.
struct VoteCast {
  Txn txn;
  Roster roster;
  Vote vote = Vote::no;
  BOOST_DESCRIBE_CLASS(VoteCast, (), (txn, roster, vote), (), ())
};
// Phase 2b, to the leader: of ballot 0 that is the coordinator.
struct Acceptance {
  Txn txn;
  Ballot ballot;
  Votes votes;
  BOOST_DESCRIBE_CLASS(Acceptance, (), (txn, ballot, votes), (), ())
};

// Phase 1a, from a leader that takes over.
struct Claim {
  Txn txn;
  Roster roster;
  Ballot ballot;
  BOOST_DESCRIBE_CLASS(Claim, (), (txn, roster, ballot), (), ())
};
// Phase 1b: what the acceptor has accepted so far, and in which ballot.
struct Promise {
  Txn txn;
  Ballot ballot;
  Ballot accepted;
  Votes votes;
  BOOST_DESCRIBE_CLASS(Promise, (), (txn, ballot, accepted, votes), (), ())
};
// Phase 2a.
struct Proposal {
  Txn txn;
  Roster roster;
  Ballot ballot;
  Votes votes;
  BOOST_DESCRIBE_CLASS(Proposal, (), (txn, roster, ballot, votes), (), ())
};
// Instead of 1b or 2b: the acceptor has promised a ballot of this round.
struct Refusal {
  uint64_t round = 0;
  BOOST_DESCRIBE_CLASS(Refusal, (), (round), (), ())
};

struct Decision {
  Txn txn;
  Outcome outcome = Outcome::abort;
  BOOST_DESCRIBE_CLASS(Decision, (), (txn, outcome), (), ())
};
struct Acknowledged {
  Txn txn;
  BOOST_DESCRIBE_CLASS(Acknowledged, (), (txn), (), ())
};

// An acceptor in all instances of a transaction. It keeps this for good.
struct Acceptor {
  Roster roster;
  Ballot promised;
  Ballot accepted;  // in which it has accepted `votes`; in ballot 0 they come one by one
  Votes votes;
  BOOST_DESCRIBE_CLASS(Acceptor, (), (roster, promised, accepted, votes), (), ())
};
struct AcceptorRecord {
  Txn txn;
  Acceptor state;
  BOOST_DESCRIBE_CLASS(AcceptorRecord, (), (txn, state), (), ())
};
// The coordinator has nothing more to do for the transaction.
struct ForgottenRecord {
  Txn txn;
  BOOST_DESCRIBE_CLASS(ForgottenRecord, (), (txn), (), ())
};

}  // namespace ordain::paxos_commit
