// What may be said of choosing from the votes alone.
#pragma once

#include "protocols/paxos/multi/properties/votes.h"
#include "sim/check/hears.h"

namespace ordain::multi_paxos {

class Agreement : public Hears<Agreement, Accepted, Chosen, DiskLost, Reconfigured> {
 public:
  static constexpr PropertyText kText{
      "agreement", "at most one value is chosen in a slot (Paxos Made Simple, 2.1)"};
  explicit Agreement(const Setting& setting) : votes_(setting) {}
  void on(const Accepted& vote, const FactEvent& at, Report& report);
  void on(const Chosen& chosen, const FactEvent& at, Report& report) {
    choose(chosen.slot, chosen.ballot, chosen.value, at, report);
  }
  void on(const DiskLost&, const FactEvent& at, Report&) { votes_.lose(at.node); }
  void on(const Reconfigured& change, const FactEvent&, Report&) { votes_.reconfigure(change); }

 private:
  void choose(uint64_t slot, const Ballot& ballot, uint64_t value, const FactEvent& at,
              Report& report);
  Votes votes_;
};

// A leader needs a quorum of votes; a replica that executes a slot, that some leader or quorum has
// chosen that value.
class LearnedImpliesChosen
    : public Hears<LearnedImpliesChosen, Accepted, Chosen, Applied, DiskLost, Reconfigured> {
 public:
  static constexpr PropertyText kText{
      "learned_implies_chosen",
      "a leader or replica treats a value as chosen only if a quorum has accepted it"};
  explicit LearnedImpliesChosen(const Setting& setting);
  void on(const Accepted& vote, const FactEvent& at, Report&);
  void on(const Chosen& chosen, const FactEvent& at, Report& report);
  void on(const Applied& applied, const FactEvent& at, Report& report);
  void on(const DiskLost&, const FactEvent& at, Report&) { votes_.lose(at.node); }
  void on(const Reconfigured& change, const FactEvent&, Report&) { votes_.reconfigure(change); }

 private:
  Votes votes_;
};

// Checked at the proposal or at the choice, whichever comes last.
class SafeAt : public Hears<SafeAt, Accepted, Chosen, Proposed, DiskLost, Reconfigured> {
 public:
  static constexpr PropertyText kText{
      "safe_at",
      "once a value is chosen, every proposal in a higher ballot has that value (Paxos Made "
      "Simple, P2b; PMMC, invariant A5)"};
  explicit SafeAt(const Setting& setting);
  void on(const Accepted& vote, const FactEvent& at, Report& report);
  void on(const Chosen& chosen, const FactEvent& at, Report& report) {
    choose(chosen.slot, {chosen.ballot, chosen.value}, at, report);
  }
  void on(const Proposed& proposed, const FactEvent& at, Report& report);
  void on(const DiskLost&, const FactEvent& at, Report&) { votes_.lose(at.node); }
  void on(const Reconfigured& change, const FactEvent&, Report&) { votes_.reconfigure(change); }

 private:
  using Proposal = Votes::Decision;
  struct Proposals {
    Proposal highest;
    Proposal rival;  // the highest with another value
  };
  void choose(uint64_t slot, const Proposal& chosen, const FactEvent& at, Report& report);
  void compare(uint64_t slot, const Proposal& proposal, const Proposal& chosen, const FactEvent& at,
               Report& report) const;

  Votes votes_;
  bool only_at_proposals_;
  std::vector<Proposals> proposals_;  // by slot
};

class OneValuePerBallot : public Hears<OneValuePerBallot, Proposed, Accepted> {
 public:
  static constexpr PropertyText kText{
      "one_value_per_ballot", "each ballot has at most one value per slot (PMMC, invariant A4)"};
  template <class F>  // both have the same fields
  void on(const F& fact, const FactEvent& at, Report& report) {
    compare(fact.slot, {fact.ballot, fact.value, at.node}, at, report);
  }

 private:
  struct Seen {
    Ballot ballot;
    uint64_t value = 0;
    NodeId node;
  };
  void compare(uint64_t slot, const Seen& now, const FactEvent& at, Report& report);

  std::vector<Seen> first_;  // by slot
  std::map<std::pair<uint64_t, Ballot>, Seen> others_;
};

class QuorumIntersection : public Hears<QuorumIntersection, Chosen, Reconfigured> {
 public:
  static constexpr PropertyText kText{"quorum_intersection",
                                      "each slot is decided by a quorum of that slot's "
                                      "configuration (Reconfiguring a State Machine, 3)"};
  explicit QuorumIntersection(const Setting& setting);
  void on(const Chosen& chosen, const FactEvent& at, Report& report);
  void on(const Reconfigured& change, const FactEvent& at, Report& report);

 private:
  struct Decision {
    uint64_t slot;
    NodeBits voters;
    NodeId leader;
  };
  void check(const Decision& decision, const FactEvent& at, Report& report) const;

  Votes votes_;
  bool only_at_choices_;
  std::vector<Decision> decisions_;  // of the slots after the latest change
};

}  // namespace ordain::multi_paxos
