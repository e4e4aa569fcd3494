// What a site does before anybody votes, whichever protocol decides in the end. Each site holds
// part of the data, and coordinates the transactions that clients bring to it:
//
//   site.cc    a coordinator sends a transaction's parts to the sites that hold their keys, gathers
//              what they read, tries again what was in the way of others, and answers the client
//   store.cc   a participant locks, reads and works out what to write; later it writes it, or not
//   circles.cc who waits for whom, across sites
//   moving.cc  data that goes to another site, or comes from one
//
// A protocol's server has a Site and asks it. `executed` tells it that a transaction is ready for
// its vote; `prepare` whether a participant can keep its word; `finish` carries out what was
// decided.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <vector>

#include "protocols/commit/config.h"
#include "protocols/commit/dt_log.h"
#include "protocols/commit/facts.h"
#include "protocols/commit/locks.h"
#include "protocols/commit/messages.h"
#include "protocols/commit/placement.h"
#include "protocols/commit/versions.h"
#include "protocols/kv/apps/registers.h"
#include "protocols/kv/command.h"
#include "sim/core/action_call.h"
#include "sim/core/context.h"
#include "sim/core/state_shape.h"

namespace ordain::commit {

// Of all protocols for atomic commitment here; the key is a transaction.
//   work      a coordinator waits for the work      idle      a participant for the vote
//   restart   a transaction rests before it is tried again
//   probe     one that waits for a lock looks for a circle
//   votes     a coordinator waits for votes         decision  a participant in doubt for the
//   outcome repeat    who has not acknowledged is told again
BOOST_DEFINE_FIXED_ENUM_CLASS(Timer, uint8_t, work, idle, restart, probe, votes, decision, repeat)

// A transaction at its coordinator, from the client's request until the answer.
struct Coordination {
  kv::Command command;
  std::map<NodeId, Payload> parts;  // by site: what it was asked, then what it answered
  Parties done;                     // sites that have answered
  // The latest search for a circle that came by, of each initiator at each site where it waits.
  std::map<Txn, std::map<NodeId, uint64_t>> searches;
  LocalTime received{};  // when the request arrived
  BOOST_DESCRIBE_CLASS(Coordination, (), (command, parts, done, searches, received), (), ())
  bool working() const { return done.size() < parts.size(); }
};

// A transaction's part at a participant, from its first lock on.
struct Share {
  NodeId coordinator;
  Payload parts;
  uint32_t locked = 0;  // parts whose locks it holds
  bool done = false;    // it has been worked out, and its coordinator knows
  Payload writes;       // a Transaction of plain writes; none: it only reads
  bool prepared = false;
  LocalTime at{};         // its timestamp, where it has one; known when it is prepared
  uint64_t searches = 0;  // for a circle, begun while it waits here
  BOOST_DESCRIBE_CLASS(Share, (),
                       (coordinator, parts, locked, done, writes, prepared, at, searches), (), ())
};

// The operations of a client that have been asked for, from the lowest that it still waits for on.
struct Seen {
  uint64_t floor = 0;
  std::set<uint64_t> sequences;
  BOOST_DESCRIBE_CLASS(Seen, (), (floor, sequences), (), ())
};

// What a participant knows of an operation's latest attempt that came to a vote here. It remembers
// this for good: a late copy of a message must not bring back what is over.
BOOST_DEFINE_FIXED_ENUM_CLASS(Standing, uint8_t, uncertain, aborted, committed)
struct Fate {
  Txn txn{0};
  Standing standing = Standing::aborted;
  Txn refused{0};  // a later attempt, for which it will not vote
  BOOST_DESCRIBE_CLASS(Fate, (), (txn, standing, refused), (), ())
};

// What only reads does so as of a moment, where clocks can be trusted.
bool reads_without_locks(const Transaction& parts, const SiteConfig& config);

struct Site {
  using Ctx = Context<Site>;
  using Config = SiteConfig;

  NodeId self;
  uint64_t incarnation = 0;
  std::map<NodeId, Seen> seen;  // by client
  std::map<Txn, Coordination> coordinated;
  kv::Values values;
  Locks locks;
  std::map<Txn, Share> shares;
  std::map<uint64_t, Fate> fates;  // by operation
  // Where data moves: who holds what, as far as this site knows; those of its keys that have not
  // arrived yet; and what has been written to the others.
  Placement placement;
  KeyRange arriving;
  Versions versions;
  bool votes_no = false;  // on the next transaction that it could prepare, as a story has asked
  BOOST_DESCRIBE_CLASS(Site, (),
                       (self, incarnation, seen, coordinated, values, locks, shares, fates,
                        placement, arriving, versions, votes_no),
                       (), ())

  // Adds `votes_no` only if it is set, so that it changes no other digest.
  void encode(Encoder& out) const;

  // --- a server hands these on
  void on_action(Ctx ctx);  // vote_no
  void on(const kv::Request& request, NodeId client, Ctx ctx);
  void on(const Execute& work, NodeId coordinator, Ctx ctx);
  void on(const RollBack& message, NodeId coordinator, Ctx ctx);
  void on(const Probe& probe, NodeId from, Ctx ctx);
  void on_timer(Timer timer, Txn txn, Ctx ctx);  // work, idle, restart, probe
  // True: all sites have done their part, and those of `coordinated` are to vote.
  bool executed(const Executed& message, NodeId site, Ctx ctx);

  // --- starting: `begin_life` after a crash, before `start`; false: its disk cannot be read
  void begin_life(const Durable& disk, DtLog& log);
  bool start(DtLog& log, uint64_t in_doubt, Ctx ctx);

  // --- a coordinator
  // Rolls back an attempt on which no site has voted, and retries it if the reason allows.
  void give_up(Txn txn, Reason reason, Ctx ctx);
  // The transaction has ended; its client is told. `reason` is that of an abort.
  void answer(Txn txn, Outcome outcome, Reason reason, Ctx ctx);

  // --- a participant
  // Whether it can carry out its part, and promises to: the share is then prepared. Not if it does
  // not know the transaction, or another of its lives did the work.
  Vote prepare(Txn txn, uint64_t incarnation, Ctx ctx);
  // Returns the reason that a no from the next prepare() will have.
  Reason objection() const { return votes_no ? Reason::refused : Reason::forgotten; }
  // Whether it has not voted for another attempt that may still commit, nor given this one up.
  bool may_vote(Txn txn) const;
  // Nothing, if it has neither voted for this attempt nor for a later one.
  std::optional<Standing> standing_of(Txn txn) const;
  // Carries out what was decided, or drops it, and lets go of the locks. It will not vote any more.
  void finish(Txn txn, Outcome outcome, Ctx ctx);
  // After a crash, from the log, in its order.
  void restore(const PreparedRecord& record);
  void restore(const EndedRecord& record);

  // --- data that moves, once there is a placement with a number
  NodeId site_of(uint64_t key, const SiteConfig& config) const;
  bool holds(const Transaction& parts) const;
  // Undoes all work on these keys that was not voted for: they are going elsewhere.
  void stop_work(const KeyRange& keys, Ctx ctx);
  // Whether a transaction that was voted for may still write to them.
  bool owes_writes(const KeyRange& keys) const;
  void drop(const KeyRange& keys);
  // They are here, with all that was ever written to them.
  void take_in(const KeyRange& keys, const Versions& cargo);
  // Counts the writes to these keys that the site has stored and serves.
  uint64_t installed_writes(const KeyRange& keys) const;
  // What has been written was done: nobody does it again.
  void remember(const Versions& cargo);
  // Whoever has waited for these keys goes on.
  void resume_work(const KeyRange& keys, Ctx ctx);

 private:
  // site.cc
  bool is_new(const kv::Command& command);
  void reply(const Coordination& to, kv::Result result, Ctx ctx);
  void begin(Txn txn, const kv::Command& command, LocalTime received, Ctx ctx);
  // store.cc
  void go_on(Txn txn, Ctx ctx);
  bool lock_next(Txn txn, Ctx ctx);
  void wound_younger(Txn txn, uint64_t key, LockMode mode, Ctx ctx);
  void work_out(Txn txn, Share& share, Ctx ctx);
  void refuse(Txn txn, Reason reason, Ctx ctx);
  void undo(Txn txn, Reason reason, Ctx ctx);
  void let_go(Txn txn, Ctx ctx);
  void release(Txn txn, Ctx ctx);
  void list_locks(Ctx ctx) const;
  void carry_out(Txn txn, const Share& share);
  void note(Txn txn, Standing standing);
  // moving.cc
  void report_writes(Txn txn, const Share& share, Ctx ctx) const;
  // circles.cc
  void look_for_circles(Txn txn, Ctx ctx);
  void ask_holders(const Probe& probe, Ctx ctx);
};

inline std::string display_number(const Site* /*owner*/, std::string_view field, uint64_t number) {
  return field == "values" ? "k" + std::to_string(number) : "";
}
inline std::string_view display_pattern(const Site* /*owner*/, std::string_view field) {
  return field == "values" ? kKeyPattern : "";
}

}  // namespace ordain::commit
