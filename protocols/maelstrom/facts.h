// The facts that programs report on standard error, for Raft and for two-phase commit.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "sim/core/fact.h"

namespace ordain::maelstrom {

struct TermAdvanced {
  uint64_t term = 0;
  BOOST_DESCRIBE_CLASS(TermAdvanced, (), (term), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "enters term {term}", .kind = FactKind::bookkeeping, .subject = "term"};
};
struct BecameCandidate {
  uint64_t term = 0;
  BOOST_DESCRIBE_CLASS(BecameCandidate, (), (term), (), ())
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
struct Elected {
  uint64_t term = 0;
  BOOST_DESCRIBE_CLASS(Elected, (), (term), (), ())
  static constexpr FactMeaning kMeaning{.sentence = "is elected leader of term {term}",
                                        .subject = "term"};
};
struct Appended {
  uint64_t index = 0;
  uint64_t term = 0;
  uint64_t entry_hash = 0;
  BOOST_DESCRIBE_CLASS(Appended, (), (index, term, entry_hash), (), ())
  static constexpr FactMeaning kMeaning{.sentence = "appends entry {index} of term {term}",
                                        .subject = "index"};
};
struct Truncated {
  uint64_t from = 0;
  bool reported = false;  // otherwise it is inferred from an append, and may have happened earlier
  BOOST_DESCRIBE_CLASS(Truncated, (), (from, reported), (), ())
  static constexpr FactMeaning kMeaning{.sentence = "has truncated its log from index {from}",
                                        .subject = "from",
                                        .subject_name = "index"};
};
struct Committed {
  uint64_t index = 0;
  bool leading = false;
  BOOST_DESCRIBE_CLASS(Committed, (), (index, leading), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "commits up to entry {index}", .kind = FactKind::progress, .subject = "index"};
};
struct Applied {
  uint64_t index = 0;
  uint64_t entry_hash = 0;  // 0: the program does not say which entry
  BOOST_DESCRIBE_CLASS(Applied, (), (index, entry_hash), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "applies entry {index}", .kind = FactKind::progress, .subject = "index"};
};
// A snapshot of the server's own state, one from the leader, and one from the server's disk.
struct SnapshotTaken {
  uint64_t index = 0;
  uint64_t term = 0;
  BOOST_DESCRIBE_CLASS(SnapshotTaken, (), (index, term), (), ())
  static constexpr FactMeaning kMeaning{.sentence = "takes a snapshot up to index {index}",
                                        .subject = "index"};
};
struct SnapshotInstalled {
  uint64_t index = 0;
  uint64_t term = 0;
  BOOST_DESCRIBE_CLASS(SnapshotInstalled, (), (index, term), (), ())
  static constexpr FactMeaning kMeaning{.sentence = "installs a snapshot up to index {index}",
                                        .subject = "index"};
};
struct SnapshotLoaded {
  uint64_t index = 0;
  uint64_t term = 0;
  BOOST_DESCRIBE_CLASS(SnapshotLoaded, (), (index, term), (), ())
  static constexpr FactMeaning kMeaning{.sentence = "loads its snapshot up to index {index}",
                                        .subject = "index"};
};

// A transaction's name in 24 bytes, since a fact holds only words. A longer one ends in a hash.
struct Txn {
  static constexpr std::array<std::string_view, 3> kFactParts{"1", "2", "3"};
  static Txn named(std::string name);
  std::string text() const;
  std::string name() const { return to_json(text()); }

  uint64_t first = 0, second = 0, third = 0;
  friend constexpr auto operator<=>(const Txn&, const Txn&) = default;
  BOOST_DESCRIBE_CLASS(Txn, (), (first, second, third), (), ())
};
BOOST_DEFINE_FIXED_ENUM_CLASS(Vote, uint8_t, yes, no)
BOOST_DEFINE_FIXED_ENUM_CLASS(Outcome, uint8_t, commit, abort)

struct Began {
  NodeBits participants;
  Txn transaction;
  BOOST_DESCRIBE_CLASS(Began, (), (participants, transaction), (), ())
  static constexpr FactMeaning kMeaning{.sentence = "begins to commit transaction {txn}",
                                        .subject = "transaction",
                                        .subject_name = "txn"};
};
struct Prepared {
  Vote vote = Vote::yes;
  Txn transaction;
  BOOST_DESCRIBE_CLASS(Prepared, (), (vote, transaction), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "votes {vote} on {txn}", .subject = "transaction", .subject_name = "txn"};
};
struct Decided {
  Outcome outcome = Outcome::commit;
  Txn transaction;
  BOOST_DESCRIBE_CLASS(Decided, (), (outcome, transaction), (), ())
  static constexpr FactMeaning kMeaning{.sentence = "decides to {outcome} {txn}",
                                        .kind = FactKind::progress,
                                        .subject = "transaction",
                                        .subject_name = "txn"};
};

std::vector<const FactType*> raft_facts();
std::vector<const FactType*> commit_facts();

std::string entry_name(uint64_t index, uint64_t term);  // "entry 3 of term 2"

// Returns a predicate for the timeline, or "" for a fact that only --verbose shows.
std::string tell_reported(const Fact& fact);

}  // namespace ordain::maelstrom

// The JSON of these facts also has the transaction's name, as "txn".
namespace ordain::detail {
template <>
inline constexpr std::string_view kAddedFactKey<maelstrom::Began> = "txn";
template <>
void write_fact<maelstrom::Began>(JsonWriter& out, const Fact& fact);
template <>
inline constexpr std::string_view kAddedFactKey<maelstrom::Prepared> = "txn";
template <>
void write_fact<maelstrom::Prepared>(JsonWriter& out, const Fact& fact);
template <>
inline constexpr std::string_view kAddedFactKey<maelstrom::Decided> = "txn";
template <>
void write_fact<maelstrom::Decided>(JsonWriter& out, const Fact& fact);
}  // namespace ordain::detail
