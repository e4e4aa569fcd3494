// What sites report in three-phase commit beside the facts of every protocol (commit/facts.h).
#pragma once

#include "protocols/commit/transaction.h"
#include "sim/core/fact_meaning.h"

namespace ordain::three_phase {

// The site knows that everybody has voted "yes", and is uncertain no longer.
struct PreCommitted {
  commit::Txn txn;
  NodeId coordinator;  // who has told it
  BOOST_DESCRIBE_CLASS(PreCommitted, (), (txn, coordinator), (), ())
  static constexpr FactMeaning kMeaning{.sentence = "pre-commits {txn}", .subject = "txn"};
};
// With a quorum: it is ready to abort.
struct PreAborted {
  commit::Txn txn;
  NodeId coordinator;
  BOOST_DESCRIBE_CLASS(PreAborted, (), (txn, coordinator), (), ())
  static constexpr FactMeaning kMeaning{.sentence = "pre-aborts {txn}", .subject = "txn"};
};

// The site has waited for the coordinator `from` in vain, and takes its place: the termination
// protocol begins. `election` counts how often that has happened.
struct TookOver {
  commit::Txn txn;
  NodeId from;
  uint64_t election = 0;
  BOOST_DESCRIBE_CLASS(TookOver, (), (txn, from, election), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "replaces coordinator {from} of {txn}", .subject = "txn", .peer = "from"};
};
// A site that took over has brought the transaction to its end.
struct Terminated {
  commit::Txn txn;
  commit::Outcome outcome = commit::Outcome::abort;
  BOOST_DESCRIBE_CLASS(Terminated, (), (txn, outcome), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "ends the termination protocol of {txn} with {outcome}", .subject = "txn"};
};
// All sites of the transaction have crashed since they voted, and none of their logs has a
// decision.
struct TotalFailure {
  commit::Txn txn;
  BOOST_DESCRIBE_CLASS(TotalFailure, (), (txn), (), ())
  static constexpr FactMeaning kMeaning{.sentence = "detects a total failure and aborts {txn}",
                                        .subject = "txn"};
};

}  // namespace ordain::three_phase
