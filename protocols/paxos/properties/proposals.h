// What may be said of proposals from the facts alone.
#pragma once

#include <map>

#include "protocols/paxos/facts.h"
#include "protocols/paxos/properties/setting.h"
#include "sim/check/hears.h"

namespace ordain::paxos {

struct OneValuePerBallot : Hears<OneValuePerBallot, Proposed, Accepted> {
  static constexpr PropertyText kText{"one_value_per_ballot",
                                      "each ballot proposes at most one value (2.2)"};
  void on(const Proposed& proposed, const FactEvent& at, Report& report) {
    compare(proposed.ballot, proposed.value, at, report);
  }
  void on(const Accepted& vote, const FactEvent& at, Report& report) {
    if (!vote.fast) compare(vote.ballot, vote.value, at, report);  // else a client's value
  }
  void compare(const Ballot& ballot, Value value, const FactEvent& at, Report& report);

  std::map<Ballot, Value> value_of;
  BOOST_DESCRIBE_CLASS(OneValuePerBallot, (), (value_of), (), ())
};

// P2c: every proposal needs a majority S of acceptors to justify its value. If members of S have
// voted in lower ballots, the value is that of the highest such vote; otherwise any value is
// allowed. S are those whose promises the proposer has; their votes are as they were when they
// promised.
//
// Where the highest-numbered ballot was a fast one, S may hold different values of it; then v must
// be the one that a fast quorum can still have accepted, if there is one (Fast Paxos).
class SafeAt : public Hears<SafeAt, Promised, Proposed> {
 public:
  static constexpr PropertyText kText{"safe_at",
                                      "a proposal has the value of the highest-numbered proposal "
                                      "that its promises report, if any (P2c)"};
  explicit SafeAt(const Setting& setting) : quorums_(setting.quorums) {}
  void on(const Promised& promised, const FactEvent& at, Report&) {
    promises_[promised.ballot][at.node] = vote_of(promised);
  }
  void on(const Proposed& proposed, const FactEvent& at, Report& report);
  bool encode(Encoder& out) const override;

 private:
  using Votes = std::map<NodeId, Vote>;  // of acceptors, as reported with a promise

  Quorums quorums_;
  std::map<Ballot, Votes> promises_;
};

class QuorumDistinct : public Hears<QuorumDistinct, Proposed, Learned> {
 public:
  static constexpr PropertyText kText{"quorum_distinct", "a quorum consists of distinct acceptors"};
  explicit QuorumDistinct(const Setting& setting) : quorums_(setting.quorums) {}
  void on(const Proposed& proposed, const FactEvent& at, Report& report) {
    count(proposed.voters, quorums_.q1, "promises", at, report);
  }
  void on(const Learned& learned, const FactEvent& at, Report& report) {
    if (!learned.ballot.valid()) return;  // told by another learner
    // With a large q1, a fast quorum may be smaller than q2. learned_implies_chosen knows which of
    // the two a ballot needs.
    const bool fast_is_smaller = quorums_.fast != 0 && quorums_.fast < quorums_.q2;
    count(learned.voters, fast_is_smaller ? quorums_.fast : quorums_.q2, "acceptances", at, report);
  }
  bool encode(Encoder&) const override { return true; }  // it remembers nothing

 private:
  void count(const Voters& voters, uint32_t least, const char* what, const FactEvent& at,
             Report& report);

  Quorums quorums_;
};

}  // namespace ordain::paxos
