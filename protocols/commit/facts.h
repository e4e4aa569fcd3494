// What sites report of themselves, whichever protocol commits their transactions. A fact that
// stands behind a forced write comes out when that is durable, like the message that promises it.
#pragma once

#include <string>

#include "protocols/commit/transaction.h"
#include "sim/base/time.h"
#include "sim/core/fact_meaning.h"

namespace ordain::commit {

// A transaction begins to hold locks here; and its work is undone before anybody has voted for it.
struct WorkBegan {
  Txn txn;
  NodeId coordinator;
  BOOST_DESCRIBE_CLASS(WorkBegan, (), (txn, coordinator), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "starts its part of {txn}", .subject = "txn", .peer = "coordinator"};
};
struct RolledBack {
  Txn txn;
  Reason reason = Reason::none;
  BOOST_DESCRIBE_CLASS(RolledBack, (), (txn, reason), (), ())
  static constexpr FactMeaning kMeaning{.sentence = "rolls back {txn}", .subject = "txn"};
};
// It waits for a lock that `holder` has.
struct LockAwaited {
  Txn txn;
  uint64_t key = 0;
  Txn holder;
  BOOST_DESCRIBE_CLASS(LockAwaited, (), (txn, key, holder), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "blocks {txn} on the lock of {key}", .subject = "txn", .key = "key"};
};

// The coordinator asks the participants for their votes.
struct VotesRequested {
  Txn txn;
  NodeBits participants;
  BOOST_DESCRIBE_CLASS(VotesRequested, (), (txn, participants), (), ())
  static constexpr FactMeaning kMeaning{.sentence = "requests votes on {txn} from {participants}",
                                        .subject = "txn"};
};
// With "yes" a participant gives up its right to abort by itself: from here on it is uncertain.
struct Voted {
  Txn txn;
  Vote vote = Vote::no;
  Reason reason = Reason::none;
  BOOST_DESCRIBE_CLASS(Voted, (), (txn, vote, reason), (), ())
  static constexpr FactMeaning kMeaning{.sentence = "votes {vote} on {txn}", .subject = "txn"};
};
// The coordinator has waited for `site` in vain.
struct Suspected {
  Txn txn;
  NodeId site;
  BOOST_DESCRIBE_CLASS(Suspected, (), (txn, site), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "times out waiting for {site} in {txn}", .subject = "txn", .peer = "site"};
};
// The site knows how the transaction ends: as coordinator or as participant, whichever is first.
struct Decided {
  Txn txn;
  Outcome outcome = Outcome::abort;
  Reason reason = Reason::none;
  BOOST_DESCRIBE_CLASS(Decided, (), (txn, outcome, reason), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "decides to {outcome} {txn}", .kind = FactKind::progress, .subject = "txn"};
};

// Where data moves: a transaction that has committed wrote this key, as the `place`-th one ever.
struct KeyWritten {
  Txn txn;
  uint64_t key = 0;
  uint64_t place = 0;
  BOOST_DESCRIBE_CLASS(KeyWritten, (), (txn, key, place), (), ())
  static constexpr FactMeaning kMeaning{.sentence = "applies {txn} as write {place} of {key}",
                                        .kind = FactKind::bookkeeping,
                                        .subject = "txn",
                                        .key = "key"};
};

// A participant has voted "yes" and hears nothing: it is blocked, and with it all who need the
// locks.
struct InDoubt {
  Txn txn;
  NodeId coordinator;
  uint64_t locks = 0;
  BOOST_DESCRIBE_CLASS(InDoubt, (), (txn, coordinator, locks), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "is in doubt about {txn}", .subject = "txn", .peer = "coordinator"};
};
struct DoubtEnded {
  Txn txn;
  Outcome outcome = Outcome::abort;
  Duration lasted;  // since it voted, on its own clock
  BOOST_DESCRIBE_CLASS(DoubtEnded, (), (txn, outcome, lasted), (), ())
  static constexpr FactMeaning kMeaning{.sentence = "is no longer in doubt about {txn}",
                                        .subject = "txn"};
};

// After a crash: so many transactions are prepared here and undecided.
struct Recovered {
  uint64_t incarnation = 0;
  uint64_t in_doubt = 0;
  BOOST_DESCRIBE_CLASS(Recovered, (), (incarnation, in_doubt), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "recovers its log (transactions in doubt: {in_doubt})", .subject = "incarnation"};
};
// The disk lost what the site may have promised to keep: it takes no further part.
struct Halted {
  uint64_t record = 0;  // of the log that cannot be read; 0: the count of its lives
  BOOST_DESCRIBE_CLASS(Halted, (), (record), (), ())
  static constexpr FactMeaning kMeaning{.sentence = "halts: its log is unreadable"};
};

// By the first client, after healing (client.h): it begins to poll these sites.
struct LivenessCheckBegan {
  NodeBits sites;
  BOOST_DESCRIBE_CLASS(LivenessCheckBegan, (), (sites), (), ())
  static constexpr FactMeaning kMeaning{.sentence = "begins to poll {sites} for the liveness check",
                                        .kind = FactKind::bookkeeping};
};
// Its new transaction, which writes or only reads at each of these sites, has committed.
struct FreshCommitted {
  NodeBits sites;
  bool writes = false;
  BOOST_DESCRIBE_CLASS(FreshCommitted, (), (sites, writes), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "commits a transaction of the liveness check at {sites}",
      .kind = FactKind::bookkeeping};
};
// By a site that is polled: a holder or waiter in its lock table, `place` from 1 to `of`. An empty
// table is one fact in which both are 0.
struct LockListed {
  uint64_t key = 0;
  Txn holder{0};
  uint64_t place = 0;
  uint64_t of = 0;
  BOOST_DESCRIBE_CLASS(LockListed, (), (key, holder, place, of), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "lists entry {place} of {of} in its lock table: {holder} on {key}",
      .kind = FactKind::bookkeeping,
      .subject = "holder",
      .subject_name = "txn",
      .key = "key"};
};

std::string display_summary(const WorkBegan& began);
std::string display_summary(const RolledBack& undone);
std::string display_summary(const VotesRequested& requested);
std::string display_summary(const Voted& voted);
std::string display_summary(const Decided& decided);
std::string display_summary(const KeyWritten& written);
std::string display_summary(const LockListed& listed);

}  // namespace ordain::commit
