// Atomic commitment, in the words of BHG 7.3: AC1 to AC4. (AC5 is a goal: goals.h.) They hold
// whichever protocol decides.
#pragma once

#include <map>
#include <set>

#include "protocols/commit/properties/speakers.h"
#include "sim/check/hears.h"

namespace ordain::commit {

struct Agreement : Hears<Agreement, Decided> {
  static constexpr PropertyText kText{
      "ac1_agreement", "no transaction commits at one site and aborts at another (AC1)"};
  void on(const Decided& decided, const FactEvent& at, Report& report);

  struct First {
    Outcome outcome = Outcome::abort;
    NodeId site;
    // Who it was decides only what a report says.
    void encode(Encoder& out) const { ordain::encode(out, outcome); }
  };
  std::map<Txn, First> decisions;
  BOOST_DESCRIBE_CLASS(Agreement, (), (decisions), (), ())
};

struct Irrevocable : Hears<Irrevocable, Decided> {
  static constexpr PropertyText kText{
      "ac2_irrevocable", "a site's first decision on a transaction is also its final one (AC2)"};
  void on(const Decided& decided, const FactEvent& at, Report& report);

  std::map<std::pair<Txn, NodeId>, Outcome> decisions;
  BOOST_DESCRIBE_CLASS(Irrevocable, (), (decisions), (), ())
};

// Who was asked for a vote, and who has said yes.
struct Poll {
  NodeBits participants;  // empty: nobody was asked yet
  NodeBits yes;
  bool excused = false;  // something has failed meanwhile
  BOOST_DESCRIBE_CLASS(Poll, (), (participants, yes, excused), (), ())
  NodeBits missing() const {
    NodeBits out = participants;
    yes.for_each([&](NodeId site) { out.remove(site); });
    return out;
  }
};

struct CommitValidity : Hears<CommitValidity, VotesRequested, Voted, Decided> {
  static constexpr PropertyText kText{
      "ac3_commit_validity", "a transaction commits only if all participants voted yes (AC3)"};
  void on(const VotesRequested& request, const FactEvent& at, Report& report);
  void on(const Voted& voted, const FactEvent& at, Report& report);
  void on(const Decided& decided, const FactEvent& at, Report& report);

  std::map<Txn, Poll> polls;
  BOOST_DESCRIBE_CLASS(CommitValidity, (), (polls), (), ())
};

// Unanimous yes votes in a run without failures must end in a commit, so an abort needs a reason.
// A timeout while waiting for a site is one, and so is a crash.
struct AbortValidity
    : Hears<AbortValidity, VotesRequested, Voted, Suspected, InDoubt, Recovered, Decided> {
  static constexpr PropertyText kText{
      "ac4_abort_validity",
      "a transaction commits if all participants voted yes and nothing failed (AC4)"};
  void on(const VotesRequested& request, const FactEvent& at, Report& report);
  void on(const Voted& voted, const FactEvent& at, Report& report);
  void on(const Suspected& suspected, const FactEvent& at, Report& report);
  void on(const InDoubt& doubt, const FactEvent& at, Report& report);
  void on(const Recovered& recovered, const FactEvent& at, Report& report);
  void on(const Decided& decided, const FactEvent& at, Report& report);

  std::map<Txn, Poll> polls;
  Speakers speakers;  // not described: where sites are no groups it decides nothing
  BOOST_DESCRIBE_CLASS(AbortValidity, (), (polls), (), ())
};

}  // namespace ordain::commit
