// What CASPaxos must keep, as ghost ledgers over facts. Each is written for one register.
#pragma once

#include <map>
#include <set>

#include "protocols/paxos/cas/facts.h"
#include "protocols/paxos/properties/promises.h"
#include "protocols/paxos/quorums.h"

namespace ordain::cas_paxos {

using Promises = paxos::Promises<Promised, Accepted, Recovered>;

struct OneStatePerBallot : Hears<OneStatePerBallot, Proposed, Accepted> {
  static constexpr PropertyText kText{"one_state_per_ballot",
                                      "each ballot proposes at most one state"};
  void on(const auto& told, const FactEvent& at, Report& report) {
    const auto [first, fresh] = hash_of.emplace(told.ballot, told.state_hash);
    if (fresh || first->second == told.state_hash) return;
    report.violated(name(), "ballot " + name_of(told.ballot) + " has two different states", at);
  }

  std::map<Ballot, uint64_t> hash_of;
};

inline Ballot vote_of(const Accepted& vote) { return vote.ballot; }
inline Ballot vote_of(const Recovered& kept) { return kept.accepted; }

// Who has accepted in which ballot, and which ballots are therefore chosen.
struct ChoiceLedger {
  // True when the acceptance chooses the state of its ballot.
  bool accept(const Ballot& vote, NodeId acceptor) {
    if (!voters[vote].add(acceptor) || voters[vote].count() != quorums.q2) return false;
    return chosen.insert(vote).second;
  }

  paxos::Quorums quorums;
  std::map<Ballot, paxos::Voters> voters{};
  std::set<Ballot> chosen{};
};

// What makes the chosen states one chain. A choice may complete after a higher ballot has proposed:
// both orders count.
struct ChangesLatest : Hears<ChangesLatest, Accepted, Recovered, Proposed> {
  static constexpr PropertyText kText{
      "changes_latest",
      "a change is applied to a state at least as recent as the last one chosen in a lower ballot"};
  explicit ChangesLatest(const paxos::Quorums& quorums) : choices{quorums} {}
  void on(const Proposed& proposed, const FactEvent& at, Report& report) {
    base_of[proposed.ballot] = proposed.base;
    compare(proposed.ballot, proposed.base, at, report);
  }
  void on(const auto& told, const FactEvent& at, Report& report) {
    if (!choices.accept(vote_of(told), at.node)) return;
    for (auto above = base_of.upper_bound(vote_of(told)); above != base_of.end(); ++above)
      compare(above->first, above->second, at, report);
  }
  void compare(const Ballot& ballot, const Ballot& base, const FactEvent& at, Report& report) {
    const auto skipped = choices.chosen.upper_bound(base);
    if (skipped == choices.chosen.end() || *skipped >= ballot) return;
    report.violated(name(),
                    "ballot " + name_of(ballot) + " bases its change on ballot " + name_of(base) +
                        ", although the later state of ballot " + name_of(*skipped) + " is chosen",
                    at);
  }

  ChoiceLedger choices;
  std::map<Ballot, Ballot> base_of;  // by proposal
};

struct ChangedImpliesChosen : Hears<ChangedImpliesChosen, Accepted, Recovered, Changed> {
  static constexpr PropertyText kText{
      "changed_implies_chosen",
      "a client gets a reply only after a quorum has accepted the new state"};
  explicit ChangedImpliesChosen(const paxos::Quorums& quorums) : choices{quorums} {}
  void on(const Changed& changed, const FactEvent& at, Report& report) {
    if (choices.chosen.contains(changed.ballot)) return;
    report.violated(name(),
                    name_of(at.node) + " replied to a client for ballot " +
                        name_of(changed.ballot) + ", which no quorum has accepted",
                    at);
  }
  void on(const auto& told, const FactEvent& at, Report&) {
    choices.accept(vote_of(told), at.node);
  }

  ChoiceLedger choices;
};

}  // namespace ordain::cas_paxos
