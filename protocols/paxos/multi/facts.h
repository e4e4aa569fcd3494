// What a server reports of itself. Facts about what is on disk follow the write in the handler's
// effects, so that they come out once it is durable, like the messages that promise it. A value is
// the hash of its payload.
#pragma once

#include <cstdint>

#include "protocols/paxos/ballot.h"
#include "sim/base/node_bits.h"
#include "sim/core/fact_meaning.h"

namespace ordain::multi_paxos {

using paxos::Ballot;

BOOST_DEFINE_FIXED_ENUM_CLASS(Loss, uint8_t, empty_disk, unreadable_disk)

// --- phase 1
// A server hears from no leader: a scout asks for promises for the slots from `slot` on.
struct ScoutSpawned {
  uint64_t round = 0;
  uint64_t slot = 0;
  BOOST_DESCRIBE_CLASS(ScoutSpawned, (), (round, slot), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "sends Prepare in round {round} for the slots from {slot}", .subject = "round"};
};
struct Promised {
  Ballot ballot;
  BOOST_DESCRIBE_CLASS(Promised, (), (ballot), (), ())
  static constexpr FactMeaning kMeaning{.sentence = "promises ballot {round}.{proposer}",
                                        .subject = "ballot"};
};
// No promise while another leader holds this acceptor's lease.
struct PromiseWithheld {
  Ballot ballot;
  NodeId holder;
  BOOST_DESCRIBE_CLASS(PromiseWithheld, (), (ballot, holder), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "withholds its Promise for ballot {round}.{proposer} because of a lease",
      .subject = "ballot",
      .peer = "holder"};
};
// A quorum has adopted the ballot. Of the slots from `slot` on, `reported` may have been decided.
struct Elected {
  Ballot ballot;
  uint64_t slot = 0;
  uint64_t reported = 0;
  NodeBits voters;
  BOOST_DESCRIBE_CLASS(Elected, (), (ballot, slot, reported, voters), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "becomes leader of ballot {round}.{proposer} with promises from {voters}",
      .subject = "ballot"};
};
// A scout or leader of `round` met the higher ballot (by_round, by).
struct Preempted {
  uint64_t round = 0;
  uint64_t by_round = 0;
  NodeId by;
  bool led = false;
  BOOST_DESCRIBE_CLASS(Preempted, (), (round, by_round, by, led), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "abandons round {round}: ballot {by_round}.{by} has preempted it",
      .subject = "round",
      .peer = "by",
      .role = "follower"};
};

// --- phase 2
struct Proposed {
  uint64_t slot = 0;
  Ballot ballot;
  uint64_t value = 0;
  BOOST_DESCRIBE_CLASS(Proposed, (), (slot, ballot, value), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "proposes in ballot {round}.{proposer} a value for slot {slot}",
      .subject = "slot"};
};
// No promise reported a value for the slot: a no-op goes there.
struct GapFilled {
  uint64_t slot = 0;
  uint64_t round = 0;
  BOOST_DESCRIBE_CLASS(GapFilled, (), (slot, round), (), ())
  static constexpr FactMeaning kMeaning{.sentence = "fills the gap at slot {slot} with a no-op",
                                        .subject = "slot"};
};
struct Accepted {
  uint64_t slot = 0;
  Ballot ballot;
  uint64_t value = 0;
  BOOST_DESCRIBE_CLASS(Accepted, (), (slot, ballot, value), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "accepts the value of ballot {round}.{proposer} for slot {slot}",
      .subject = "slot"};
};
// A leader has counted a quorum of acceptances.
struct Chosen {
  uint64_t slot = 0;
  Ballot ballot;
  uint64_t value = 0;
  NodeBits voters;
  BOOST_DESCRIBE_CLASS(Chosen, (), (slot, ballot, value, voters), (), ())
  static constexpr FactMeaning kMeaning{.sentence = "learns that slot {slot} is chosen",
                                        .kind = FactKind::progress,
                                        .subject = "slot"};
};

// --- replicas
// A slot went through the state machine. `sequence` is 0 where it changed nothing: a no-op, or a
// command that had been executed before.
struct Applied {
  uint64_t slot = 0;
  uint64_t value = 0;
  uint64_t state_hash = 0;
  NodeId client;
  uint64_t sequence = 0;
  BOOST_DESCRIBE_CLASS(Applied, (), (slot, value, state_hash, client, sequence), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "applies slot {slot}", .kind = FactKind::progress, .subject = "slot"};
};
struct CaughtUp {
  uint64_t from = 0;
  uint64_t to = 0;
  BOOST_DESCRIBE_CLASS(CaughtUp, (), (from, to), (), ())
  static constexpr FactMeaning kMeaning{.sentence = "catches up on the slots from {from} to {to}",
                                        .subject = "from",
                                        .subject_name = "slot"};
};
struct SnapshotTaken {
  uint64_t slot = 0;
  uint64_t state_hash = 0;
  BOOST_DESCRIBE_CLASS(SnapshotTaken, (), (slot, state_hash), (), ())
  static constexpr FactMeaning kMeaning{.sentence = "takes a snapshot up to slot {slot}",
                                        .subject = "slot"};
};
struct SnapshotInstalled {
  uint64_t slot = 0;
  uint64_t state_hash = 0;
  BOOST_DESCRIBE_CLASS(SnapshotInstalled, (), (slot, state_hash), (), ())
  static constexpr FactMeaning kMeaning{.sentence = "installs a snapshot up to slot {slot}",
                                        .subject = "slot"};
};
// A leader with a lease answered a read from its own state, which is that after `slot`: at this
// very moment, whatever its disk still writes.
struct ReadServed {
  uint64_t slot = 0;
  Ballot ballot;
  NodeId client;
  uint64_t sequence = 0;
  BOOST_DESCRIBE_CLASS(ReadServed, (), (slot, ballot, client, sequence), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence =
          "serves {client}'s read {sequence} under its lease, from its state after slot {slot}",
      .subject = "slot"};
};
// A quorum has confirmed that the leader was one when the read came, and it has been answered.
struct ReadConfirmed {
  uint64_t slot = 0;
  Ballot ballot;
  NodeId client;
  uint64_t sequence = 0;
  BOOST_DESCRIBE_CLASS(ReadConfirmed, (), (slot, ballot, client, sequence), (), ())
  static constexpr FactMeaning kMeaning{.sentence =
                                            "serves {client}'s read {sequence}, which a quorum has "
                                            "confirmed, from its state after slot {slot}",
                                        .subject = "slot"};
};
// A replica that does not lead answered a read from its own state.
struct ReadByReplica {
  uint64_t slot = 0;
  NodeId client;
  uint64_t sequence = 0;
  BOOST_DESCRIBE_CLASS(ReadByReplica, (), (slot, client, sequence), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence =
          "serves {client}'s read {sequence} as a replica, from its state after slot {slot}",
      .subject = "slot"};
};
struct LeaseAcquired {
  Ballot ballot;
  BOOST_DESCRIBE_CLASS(LeaseAcquired, (), (ballot), (), ())
  static constexpr FactMeaning kMeaning{.sentence = "acquires a lease in ballot {round}.{proposer}",
                                        .subject = "ballot"};
};

// --- configurations: decided in `slot`, in force `inflight` slots later
struct Reconfigured {
  uint64_t number = 0;
  uint64_t slot = 0;
  NodeBits members;
  BOOST_DESCRIBE_CLASS(Reconfigured, (), (number, slot, members), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "learns in slot {slot} that {members} will form configuration {number}",
      .subject = "number",
      .subject_name = "configuration"};
};
// A leader that the configuration in force leaves out has stopped to lead.
struct Retired {
  uint64_t round = 0;
  BOOST_DESCRIBE_CLASS(Retired, (), (round), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "steps down in round {round}: the new configuration excludes it",
      .subject = "round",
      .role = "follower"};
};
// A leader has stopped leading: `slot` was decided, possibly not with the value that it proposed.
struct Resigned {
  uint64_t round = 0;
  uint64_t slot = 0;
  BOOST_DESCRIBE_CLASS(Resigned, (), (round, slot), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "steps down in round {round}: slot {slot} was chosen in another ballot",
      .subject = "round",
      .role = "follower"};
};

// --- crashes
// What the disk had kept: a snapshot of the slots up to `snapshot`, and pvalues of slots from
// `first` to `last` (0: none). `cut` torn records at the journal's end are gone.
struct Recovered {
  Ballot ballot;
  uint64_t snapshot = 0;
  uint64_t first = 0;
  uint64_t last = 0;
  uint64_t cut = 0;
  BOOST_DESCRIBE_CLASS(Recovered, (), (ballot, snapshot, first, last, cut), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "recovers its promise and its accepted values from disk"};
};
// The server may have forgotten what it promised: it does not vote until it has rejoined.
struct DiskLost {
  Loss loss = Loss::empty_disk;
  BOOST_DESCRIBE_CLASS(DiskLost, (), (loss), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "has lost its disk, and does not vote until it has rejoined"};
};
struct Rejoined {
  Ballot ballot;
  uint64_t slot = 0;  // executed up to here
  uint64_t life = 0;
  BOOST_DESCRIBE_CLASS(Rejoined, (), (ballot, slot, life), (), ())
  static constexpr FactMeaning kMeaning{.sentence = "rejoins as an acceptor after slot {slot}",
                                        .subject = "ballot"};
};

}  // namespace ordain::multi_paxos
