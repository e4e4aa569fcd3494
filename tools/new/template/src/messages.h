// The types that servers send, store and report. Each description lists all of a type's members.
#pragma once

#include <ordain/kv.h>

namespace app {

using ordain::NodeId;
namespace kv = ordain::kv;

// Ballots are ordered by round, then by proposer, so no two servers use the same one.
struct Ballot {
  uint64_t round = 0;
  NodeId proposer;
  friend auto operator<=>(const Ballot&, const Ballot&) = default;
};
BOOST_DESCRIBE_STRUCT(Ballot, (), (round, proposer))

// A proposal for the whole store. Its version is one higher than that of the one that it extends.
struct Proposal {
  Ballot ballot;
  uint64_t version = 0;
  kv::StateMachine store;
};
BOOST_DESCRIBE_STRUCT(Proposal, (), (ballot, version, store))

// Messages.
struct Prepare {
  Ballot ballot;
};
struct Promise {
  Ballot ballot;
  Proposal accepted;
};
struct Accept {
  Proposal proposal;
};
struct Accepted {
  Ballot ballot;
};
struct Reject {
  Ballot promised;
};
BOOST_DESCRIBE_STRUCT(Prepare, (), (ballot))
BOOST_DESCRIBE_STRUCT(Promise, (), (ballot, accepted))
BOOST_DESCRIBE_STRUCT(Accept, (), (proposal))
BOOST_DESCRIBE_STRUCT(Accepted, (), (ballot))
BOOST_DESCRIBE_STRUCT(Reject, (), (promised))

// The record on a server's disk.
struct Acceptor {
  Ballot promised;
  Proposal accepted;
};
BOOST_DESCRIBE_STRUCT(Acceptor, (), (promised, accepted))

// A fact, for properties and the timeline: a majority has accepted this server's proposal.
struct Committed {
  uint64_t version = 0;
  uint64_t round = 0;
};
BOOST_DESCRIBE_STRUCT(Committed, (), (version, round))

}  // namespace app
