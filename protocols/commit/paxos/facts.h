// What sites report of Paxos, beside the facts of all protocols for atomic commitment
// (protocols/commit/facts.h). A ballot is three fields, as in messages.h; its round 0 is the
// participants' own.
#pragma once

#include "protocols/commit/paxos/messages.h"
#include "sim/base/node_bits.h"
#include "sim/core/fact_meaning.h"

namespace ordain::paxos_commit {

// A leader takes the transaction over: a participant in doubt, or the coordinator, which has waited
// for votes in vain or has crashed.
struct BallotBegun {
  Txn txn;
  uint64_t round = 0;
  NodeId leader;
  NodeId coordinator;
  BOOST_DESCRIBE_CLASS(BallotBegun, (), (txn, round, leader, coordinator), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "starts phase 1 for {txn} with ballot {round}.{leader}",
      .subject = "txn",
      .peer = "coordinator"};
};
// An acceptor has promised to accept nothing below the ballot.
struct Promised {
  Txn txn;
  uint64_t round = 0;
  NodeId leader;
  uint64_t life = 0;
  BOOST_DESCRIBE_CLASS(Promised, (), (txn, round, leader, life), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "promises ballot {round}.{leader} for {txn}", .subject = "txn", .peer = "leader"};
};
// An acceptor has accepted a value for each participant's instance.
struct Accepted {
  Txn txn;
  uint64_t round = 0;
  NodeId leader;
  uint64_t life = 0;
  NodeBits prepared;
  NodeBits aborted;
  BOOST_DESCRIBE_CLASS(Accepted, (), (txn, round, leader, life, prepared, aborted), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence =
          "accepts the votes on {txn} in round {round}: prepared {prepared}; aborted {aborted}",
      .subject = "txn",
      .peer = "leader"};
};
// A leader that took over knows that a value is chosen in each instance. For the silent ones, in
// which no acceptor had reported any, it was free to propose "aborted".
struct Chosen {
  Txn txn;
  uint64_t round = 0;
  NodeId leader;
  Outcome outcome = Outcome::abort;
  NodeBits silent;
  BOOST_DESCRIBE_CLASS(Chosen, (), (txn, round, leader, outcome, silent), (), ())
  static constexpr FactMeaning kMeaning{.sentence = "learns that the outcome of {txn} is {outcome}",
                                        .kind = FactKind::progress,
                                        .subject = "txn"};
};

std::string display_summary(const Promised& promised);
std::string display_summary(const Accepted& accepted);

}  // namespace ordain::paxos_commit
