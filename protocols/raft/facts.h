// What a Raft server reports of itself. Facts about what is on disk follow the write in the
// handler's effects, so that they come out once it is durable, like the messages that promise it.
#pragma once

#include <cstdint>

#include "protocols/raft/admin.h"
#include "sim/base/node_bits.h"
#include "sim/core/fact_meaning.h"

namespace ordain::raft {

BOOST_DEFINE_FIXED_ENUM_CLASS(Refusal, uint8_t, old_term, voted_for_another, log_behind,
                              hears_a_leader)
// Why a candidate or leader became a follower.
BOOST_DEFINE_FIXED_ENUM_CLASS(StepDown, uint8_t, higher_term, leader_found, quorum_lost, removed,
                              disk_hangs)
BOOST_DEFINE_FIXED_ENUM_CLASS(HaltReason, uint8_t, unreadable_hard_state, unreadable_log,
                              unreadable_snapshot, missing_snapshot, lost_disk)

struct TermAdvanced {
  uint64_t term = 0;
  BOOST_DESCRIBE_CLASS(TermAdvanced, (), (term), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "enters term {term}", .kind = FactKind::bookkeeping, .subject = "term"};
};
struct BecameCandidate {
  uint64_t term = 0;
  bool by_transfer = false;  // as the leader asked for it, and not as its timer fired
  BOOST_DESCRIBE_CLASS(BecameCandidate, (), (term, by_transfer), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "becomes a candidate in term {term}", .subject = "term", .role = "candidate"};
};
struct Voted {
  uint64_t term = 0;
  NodeId candidate;
  BOOST_DESCRIBE_CLASS(Voted, (), (term, candidate), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "votes for {candidate} in term {term}", .subject = "term", .peer = "candidate"};
};
struct VoteRefused {
  uint64_t term = 0;
  NodeId candidate;
  Refusal reason = Refusal::old_term;
  BOOST_DESCRIBE_CLASS(VoteRefused, (), (term, candidate, reason), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "denies {candidate} its vote in term {term}: {reason}",
      .subject = "term",
      .peer = "candidate"};
};
struct Elected {
  uint64_t term = 0;
  uint64_t last_index = 0;
  NodeBits voters;
  BOOST_DESCRIBE_CLASS(Elected, (), (term, last_index, voters), (), ())
  static constexpr FactMeaning kMeaning{.sentence = "is elected leader of term {term}",
                                        .subject = "term"};
};
// A candidate or leader has become a follower; `term` is the term it stood for or led.
struct SteppedDown {
  uint64_t term = 0;
  bool led = false;
  StepDown reason = StepDown::higher_term;
  BOOST_DESCRIBE_CLASS(SteppedDown, (), (term, led, reason), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "becomes a follower after its candidacy or leadership in term {term}",
      .subject = "term",
      .role = "follower"};
};
// A server asks whether it would be elected in `next_term`, before it goes there.
struct AskedForPreVotes {
  uint64_t next_term = 0;
  BOOST_DESCRIBE_CLASS(AskedForPreVotes, (), (next_term), (), ())
  static constexpr FactMeaning kMeaning{.sentence = "sends PreVote for term {next_term}",
                                        .subject = "next_term"};
};

struct Appended {
  uint64_t index = 0;
  uint64_t term = 0;
  uint64_t prefix_hash = 0;
  BOOST_DESCRIBE_CLASS(Appended, (), (index, term, prefix_hash), (), ())
  static constexpr FactMeaning kMeaning{.sentence = "appends entry {index} of term {term}",
                                        .subject = "index"};
};
struct Truncated {
  uint64_t from = 0;
  uint64_t commit_index = 0;
  bool leading = false;
  BOOST_DESCRIBE_CLASS(Truncated, (), (from, commit_index, leading), (), ())
  static constexpr FactMeaning kMeaning{.sentence = "truncates its log from index {from}",
                                        .subject = "from",
                                        .subject_name = "index"};
};
// A leader looks further back in a follower's log.
struct BackedOff {
  NodeId follower;
  uint64_t next_index = 0;
  BOOST_DESCRIBE_CLASS(BackedOff, (), (follower, next_index), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "retries replication to {follower} from index {next_index}",
      .subject = "next_index",
      .subject_name = "index",
      .peer = "follower"};
};

// What a Matched tells of a log that ends before the index: no log has such a prefix.
inline constexpr uint64_t kNoPrefix = ~uint64_t{0};
// A leader has learnt how far a server's log matches its own.
struct Matched {
  NodeId follower;
  uint64_t index = 0;
  uint64_t next_index = 0;
  uint64_t term = 0;
  uint64_t prefix_hash = 0;  // of its own log up to there; 0: it has compacted that
  BOOST_DESCRIBE_CLASS(Matched, (), (follower, index, next_index, term, prefix_hash), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence =
          "records matchIndex {index} and nextIndex {next_index} for {follower} in term {term}",
      .kind = FactKind::bookkeeping,
      .subject = "index",
      .peer = "follower"};
};
// The commit index has advanced to `index`, whose entry is of `term`.
struct Committed {
  uint64_t index = 0;
  uint64_t term = 0;
  uint64_t prefix_hash = 0;
  uint64_t current_term = 0;
  bool leading = false;
  BOOST_DESCRIBE_CLASS(Committed, (), (index, term, prefix_hash, current_term, leading), (), ())
  static constexpr FactMeaning kMeaning{.sentence = "commits up to entry {index} of term {term}",
                                        .kind = FactKind::progress,
                                        .subject = "index"};
};
// An entry went through the state machine. `sequence` is 0 where it changed nothing: a no-op, or a
// command that had been executed before.
struct Applied {
  uint64_t index = 0;
  uint64_t prefix_hash = 0;
  uint64_t state_hash = 0;
  NodeId client;
  uint64_t sequence = 0;
  BOOST_DESCRIBE_CLASS(Applied, (), (index, prefix_hash, state_hash, client, sequence), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "applies entry {index}", .kind = FactKind::progress, .subject = "index"};
};

// The log up to `index` has been compacted; `state_hash` is that of the state in its place.
struct SnapshotTaken {
  uint64_t index = 0;
  uint64_t prefix_hash = 0;
  uint64_t state_hash = 0;
  uint64_t configuration_index = 0;  // of the latest configuration up to there
  BOOST_DESCRIBE_CLASS(SnapshotTaken, (), (index, prefix_hash, state_hash, configuration_index), (),
                       ())
  static constexpr FactMeaning kMeaning{.sentence = "takes a snapshot up to index {index}",
                                        .subject = "index"};
};
// The leader's snapshot has come whole; the log now ends at `last_index`.
struct SnapshotInstalled {
  uint64_t index = 0;
  uint64_t term = 0;
  uint64_t prefix_hash = 0;
  uint64_t state_hash = 0;
  uint64_t last_index = 0;
  BOOST_DESCRIBE_CLASS(SnapshotInstalled, (), (index, term, prefix_hash, state_hash, last_index),
                       (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "installs the leader's snapshot up to index {index}", .subject = "index"};
};
// The same from its own disk, at recovery.
struct SnapshotLoaded {
  uint64_t index = 0;
  uint64_t prefix_hash = 0;
  uint64_t state_hash = 0;
  BOOST_DESCRIBE_CLASS(SnapshotLoaded, (), (index, prefix_hash, state_hash), (), ())
  static constexpr FactMeaning kMeaning{.sentence = "loads its snapshot up to index {index}",
                                        .subject = "index"};
};

// A server says that it would vote for another in `next_term`. It may say so to several.
struct PreVoteGranted {
  uint64_t next_term = 0;
  NodeId candidate;
  BOOST_DESCRIBE_CLASS(PreVoteGranted, (), (next_term, candidate), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "grants {candidate} a pre-vote for term {next_term}",
      .subject = "next_term",
      .peer = "candidate"};
};

// A read was answered from the state after index `index`, without going through the log.
struct ReadServed {
  NodeId client;
  uint64_t sequence = 0;
  uint64_t index = 0;
  BOOST_DESCRIBE_CLASS(ReadServed, (), (client, sequence, index), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "serves {client}'s read {sequence} from its state after entry {index}",
      .subject = "index"};
};
// At this very moment the leader of `term` holds a lease.
struct LeaseHeld {
  uint64_t term = 0;
  BOOST_DESCRIBE_CLASS(LeaseHeld, (), (term), (), ())
  static constexpr FactMeaning kMeaning{.sentence = "holds the lease of term {term}",
                                        .kind = FactKind::bookkeeping,
                                        .subject = "term"};
};

// The operator asks for something, first with this server; and that is over: done, or given up.
struct AdminAsked {
  uint64_t number = 0;
  AdminCommand command = AdminCommand::transfer;
  NodeId server;
  BOOST_DESCRIBE_CLASS(AdminAsked, (), (number, command, server), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "(the operator) makes request {number}: {command} {server}",
      .subject = "number",
      .subject_name = "request",
      .peer = "server"};
};
struct AdminEnded {
  uint64_t number = 0;
  AdminCommand command = AdminCommand::transfer;
  bool done = false;
  BOOST_DESCRIBE_CLASS(AdminEnded, (), (number, command, done), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "(the operator) ends request {number} (done: {done})",
      .subject = "number",
      .subject_name = "request"};
};

// After healing, the operator retries this request until it is done.
struct AdminResumed {
  uint64_t number = 0;
  AdminCommand command = AdminCommand::transfer;
  NodeId server;       // the first that it names
  NodeBits servers{};  // all that a membership change names
  BOOST_DESCRIBE_CLASS(AdminResumed, (), (number, command, server, servers), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "(the operator) retries request {number}: {command} {server}",
      .subject = "number",
      .subject_name = "request",
      .peer = "server"};
};

// A leader grants a pre-vote, or accepts a candidate's term despite stickiness. By its own clock,
// a quorum last replied `silence` ago.
struct LeaderYielded {
  NodeId candidate;
  Duration silence;
  BOOST_DESCRIBE_CLASS(LeaderYielded, (), (candidate, silence), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "is the leader, but does not ignore the candidate {candidate}",
      .subject = "candidate",
      .peer = "candidate"};
};

// Leadership transfer: the leader stops taking commands; has brought the target up to date and told
// it to stand; or takes commands again, as nothing has come of it.
struct TransferBegan {
  uint64_t term = 0;
  NodeId target;
  BOOST_DESCRIBE_CLASS(TransferBegan, (), (term, target), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "starts a leadership transfer to {target} in term {term}",
      .subject = "term",
      .peer = "target"};
};
struct HandedOver {
  uint64_t term = 0;
  NodeId target;
  BOOST_DESCRIBE_CLASS(HandedOver, (), (term, target), (), ())
  static constexpr FactMeaning kMeaning{.sentence = "sends TimeoutNow to {target} in term {term}",
                                        .subject = "term",
                                        .peer = "target"};
};
struct TransferGivenUp {
  uint64_t term = 0;
  NodeId target;
  BOOST_DESCRIBE_CLASS(TransferGivenUp, (), (term, target), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "aborts the leadership transfer to {target} in term {term}",
      .subject = "term",
      .peer = "target"};
};

// A leader is about to bring this configuration into its log, at once or when new servers have
// caught up; `after` is the index of the one it uses.
struct ChangeBegan {
  uint64_t after = 0;
  NodeBits voters{};
  NodeBits outgoing{};
  NodeBits learners{};
  BOOST_DESCRIBE_CLASS(ChangeBegan, (), (after, voters, outgoing, learners), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "begins a membership change to the voters {voters}",
      .subject = "after",
      .subject_name = "index"};
};
// An entry that carries a configuration has been appended.
struct ConfigAppended {
  uint64_t index = 0;
  uint64_t prefix_hash = 0;
  NodeBits voters{};
  NodeBits outgoing{};  // of a joint configuration
  NodeBits learners{};
  BOOST_DESCRIBE_CLASS(ConfigAppended, (), (index, prefix_hash, voters, outgoing, learners), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "appends a configuration at index {index} with the voters {voters}",
      .subject = "index"};
};
// From now on the server decides by the configuration of the entry `index`; 0: the initial one.
struct Configured {
  uint64_t index = 0;
  NodeBits voters{};
  NodeBits outgoing{};
  NodeBits learners{};
  BOOST_DESCRIBE_CLASS(Configured, (), (index, voters, outgoing, learners), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "uses the configuration of index {index}: voters {voters}; outgoing {outgoing}",
      .subject = "index"};
};
// The server has learnt that the configuration it uses is committed.
struct ConfigCommitted {
  uint64_t index = 0;
  NodeBits voters{};
  NodeBits outgoing{};
  NodeBits learners{};
  bool leading = false;
  BOOST_DESCRIBE_CLASS(ConfigCommitted, (), (index, voters, outgoing, learners, leading), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "learns that the configuration at index {index} is committed",
      .kind = FactKind::progress,
      .subject = "index"};
};
// New servers have received the log in so many rounds; `quick`: and will be added.
struct CaughtUp {
  NodeBits servers;
  uint64_t rounds = 0;
  bool quick = false;
  BOOST_DESCRIBE_CLASS(CaughtUp, (), (servers, rounds, quick), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "ends the catch-up of {servers} (in time: {quick})", .subject = "servers"};
};

// After a crash: what the disk had kept. `cut` entries at the log's end were torn and are gone.
struct Recovered {
  uint64_t term = 0;
  uint64_t last_index = 0;
  uint64_t prefix_hash = 0;
  uint64_t cut = 0;
  uint64_t last_term = 0;
  BOOST_DESCRIBE_CLASS(Recovered, (), (term, last_index, prefix_hash, cut, last_term), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "recovers from disk: term {term}, last log index {last_index}",
      .subject = "term"};
};
// The disk lost what the server may have promised to keep: it takes no further part.
struct Halted {
  HaltReason reason = HaltReason::unreadable_hard_state;
  uint64_t index = 0;  // of the unreadable entry
  BOOST_DESCRIBE_CLASS(Halted, (), (reason, index), (), ())
  static constexpr FactMeaning kMeaning{.sentence = "halts: {reason}"};
};

}  // namespace ordain::raft
