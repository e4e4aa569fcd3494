// What the servers of single-decree Paxos and of Fast Paxos report of themselves. Facts about what
// is on disk follow the write in the handler's effects, so that they come out once it is durable,
// like the messages that promise it.
#pragma once

#include <cstdint>

#include "protocols/paxos/vote.h"
#include "sim/base/node_bits.h"
#include "sim/base/time.h"
#include "sim/core/fact_meaning.h"

namespace ordain::paxos {

BOOST_DEFINE_FIXED_ENUM_CLASS(Step, uint8_t, prepare, accept)

// Phase 1a: a proposer asks for promises, its round on disk.
struct BallotBegun {
  Ballot ballot;
  BOOST_DESCRIBE_CLASS(BallotBegun, (), (ballot), (), ())
  static constexpr FactMeaning kMeaning{.sentence = "sends Prepare for ballot {round}.{proposer}",
                                        .subject = "ballot"};
};
// Phase 1b: an acceptor has promised to accept nothing below the ballot; its vote so far.
struct Promised {
  Ballot ballot;
  Ballot voted;
  int64_t voted_value = 0;
  BOOST_DESCRIBE_CLASS(Promised, (), (ballot, voted, voted_value), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "promises ballot {round}.{proposer} (round of its last vote: {voted_round})",
      .subject = "ballot"};
};
// A nack: an acceptor says that it has promised a higher ballot.
struct Refused {
  Ballot ballot;
  Ballot promised;
  Step step = Step::prepare;
  BOOST_DESCRIBE_CLASS(Refused, (), (ballot, promised, step), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "rejects the {step} request of ballot {round}.{proposer}", .subject = "ballot"};
};
// Phase 2a: a proposer with a quorum of promises asks for acceptances. `bound`: the ballot
// of the vote whose value it had to take; none: it was free. A value of 0 is
// Fast Paxos's "any": acceptors may take a value from a client.
struct Proposed {
  Ballot ballot;
  int64_t value = 0;
  NodeBits voters;  // whose promises it has
  Ballot bound;
  BOOST_DESCRIBE_CLASS(Proposed, (), (ballot, value, voters, bound), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "starts phase 2 of ballot {round}.{proposer} with promises from {voters}",
      .subject = "ballot"};
};
// Phase 2b: an acceptor has accepted.
struct Accepted {
  Ballot ballot;
  int64_t value = 0;
  bool fast = false;
  BOOST_DESCRIBE_CLASS(Accepted, (), (ballot, value, fast), (), ())
  static constexpr FactMeaning kMeaning{.sentence = "accepts {value} in ballot {round}.{proposer}",
                                        .subject = "ballot"};
};
// A learner has counted a quorum of acceptances of one ballot, or, without a ballot, has been told
// by another learner.
struct Learned {
  int64_t value = 0;
  Ballot ballot;
  NodeBits voters;
  BOOST_DESCRIBE_CLASS(Learned, (), (value, ballot, voters), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "learns that {value} is chosen", .kind = FactKind::progress, .subject = "value"};
};
// A proposer whose ballot was refused waits before the next one.
struct BackedOff {
  Ballot ballot;
  Duration wait;
  BOOST_DESCRIBE_CLASS(BackedOff, (), (ballot, wait), (), ())
  static constexpr FactMeaning kMeaning{.sentence = "backs off after ballot {round}.{proposer}",
                                        .subject = "ballot"};
};
// Fast Paxos: acceptors of a fast ballot took different values, so that none can be chosen in it.
struct Collided {
  Ballot ballot;
  uint64_t values = 0;  // how many different ones the coordinator has met
  BOOST_DESCRIBE_CLASS(Collided, (), (ballot, values), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "detects a collision of {values} values in ballot {round}.{proposer}",
      .subject = "ballot"};
};

// After a crash: what the disk had kept of the acceptor.
struct Recovered {
  Ballot promised;
  Ballot voted;
  int64_t voted_value = 0;
  bool voted_fast = false;
  BOOST_DESCRIBE_CLASS(Recovered, (), (promised, voted, voted_value, voted_fast), (), ())
  static constexpr FactMeaning kMeaning{.sentence = "recovers its promise and its vote from disk"};
};
// The disk lost what the server may have promised to keep: it takes no further part.
BOOST_DEFINE_FIXED_ENUM_CLASS(Unreadable, uint8_t, acceptor, proposer)
struct Halted {
  Unreadable record = Unreadable::acceptor;
  BOOST_DESCRIBE_CLASS(Halted, (), (record), (), ())
  static constexpr FactMeaning kMeaning{.sentence = "halts: its persisted promise is unreadable"};
};

inline Vote vote_of(const Promised& f) { return {f.voted, f.voted_value, false}; }
inline Vote vote_of(const Accepted& f) { return {f.ballot, f.value, f.fast}; }
inline Vote vote_of(const Recovered& f) { return {f.voted, f.voted_value, f.voted_fast}; }

}  // namespace ordain::paxos
