// What a CASPaxos server reports of itself. What is on disk comes out once it is durable.
#pragma once

#include <cstdint>

#include "protocols/paxos/ballot.h"
#include "sim/base/node_bits.h"
#include "sim/base/time.h"
#include "sim/core/fact.h"

namespace ordain::cas_paxos {

using paxos::Ballot;

struct Promised {
  uint64_t key = 0;
  Ballot ballot;
  BOOST_DESCRIBE_CLASS(Promised, (), (key, ballot), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "promises ballot {round}.{proposer} for {key}", .subject = "key", .key = "key"};
};
struct Refused {
  uint64_t key = 0;
  Ballot ballot;
  Ballot promised;
  BOOST_DESCRIBE_CLASS(Refused, (), (key, ballot, promised), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "rejects ballot {round}.{proposer} for {key}", .subject = "key", .key = "key"};
};
// A proposer has changed the state that was accepted in the base ballot, and asks for the new one
// to be accepted.
struct Proposed {
  uint64_t key = 0;
  Ballot ballot;
  Ballot base;
  uint64_t state_hash = 0;
  BOOST_DESCRIBE_CLASS(Proposed, (), (key, ballot, base, state_hash), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence =
          "proposes a state of {key} in ballot {round}.{proposer}, based on round {base_round}",
      .subject = "key",
      .key = "key"};
};
struct Accepted {
  uint64_t key = 0;
  Ballot ballot;
  uint64_t state_hash = 0;
  BOOST_DESCRIBE_CLASS(Accepted, (), (key, ballot, state_hash), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "accepts the state of {key} in ballot {round}.{proposer}",
      .subject = "key",
      .key = "key"};
};
// A proposer knows that a quorum has accepted its state: `changes` operations are answered.
struct Changed {
  uint64_t key = 0;
  Ballot ballot;
  NodeBits voters;
  uint64_t changes = 0;
  bool one_round_trip = false;  // phase 1 had come with the change before
  BOOST_DESCRIBE_CLASS(Changed, (), (key, ballot, voters, changes, one_round_trip), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "changes {key} in ballot {round}.{proposer}: {voters} accepted",
      .subject = "key",
      .key = "key"};
};
struct BackedOff {
  uint64_t key = 0;
  uint64_t round = 0;
  Duration wait;
  BOOST_DESCRIBE_CLASS(BackedOff, (), (key, round, wait), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "backs off on {key} after round {round}", .subject = "key", .key = "key"};
};

// After a crash, for each register: what the disk had kept.
struct Recovered {
  uint64_t key = 0;
  Ballot promised;
  Ballot accepted;
  uint64_t state_hash = 0;
  BOOST_DESCRIBE_CLASS(Recovered, (), (key, promised, accepted, state_hash), (), ())
  static constexpr FactMeaning kMeaning{.sentence =
                                            "recovers {key} from disk: promised round "
                                            "{promised_round}, accepted round {accepted_round}",
                                        .subject = "key",
                                        .key = "key"};
};
// The disk lost what the server may have promised to keep: it takes no further part.
struct Halted {
  uint64_t record = 0;  // of the log; 0: the proposer's round
  BOOST_DESCRIBE_CLASS(Halted, (), (record), (), ())
  static constexpr FactMeaning kMeaning{.sentence = "halts: its persisted promise is unreadable"};
};

}  // namespace ordain::cas_paxos
