#include "protocols/commit/paxos/tell.h"

#include "protocols/commit/facts.h"
#include "protocols/commit/paxos/facts.h"
#include "protocols/commit/tell.h"
#include "sim/check/by_node.h"

namespace ordain::paxos_commit {
namespace {

// "2.n3": the second round, of n3.
std::string ballot_text(const auto& fact) {
  return "ballot " + std::to_string(fact.round) + "." + name_of(fact.leader);
}

std::string tell_begun(const BallotBegun& begun) {
  const std::string txn = name_of(begun.txn);
  if (begun.leader == begun.coordinator)
    return "starts phase 1 for " + txn + " with " + ballot_text(begun);
  return "takes over " + txn + " from " + name_of(begun.coordinator) + " with " +
         ballot_text(begun);
}

std::string tell_chosen(const Chosen& chosen) {
  const std::string found = "learns that " + name_of(chosen.txn);
  if (chosen.outcome == Outcome::commit) return found + " commits: all participants are prepared";
  if (chosen.silent.empty()) return found + " aborts";
  return found + " aborts: the acceptors report no vote from " + names_of(chosen.silent);
}

}  // namespace

std::string display_name(const Ballot& ballot) {
  if (!ballot.leader.valid()) return std::to_string(ballot.round);
  return std::to_string(ballot.round) + "." + name_of(ballot.leader) +
         (ballot.life == 0 ? "" : "/restart" + std::to_string(ballot.life));
}

std::string display_summary(const Promised& promised) {
  return "promises ballot " + display_name(Ballot{promised.round, promised.leader, promised.life}) +
         " for " + name_of(promised.txn);
}

std::string display_summary(const Accepted& accepted) {
  std::string votes = accepted.prepared.empty() ? "" : names_of(accepted.prepared) + " prepared";
  if (!accepted.aborted.empty())
    votes += (votes.empty() ? "" : " and ") + names_of(accepted.aborted) + " aborted";
  return "accepts in ballot " +
         display_name(Ballot{accepted.round, accepted.leader, accepted.life}) + " that " + votes +
         " " + name_of(accepted.txn);
}

std::string tell(const FactEvent& event) {
  const Fact& fact = event.fact;
  if (fact.is<BallotBegun>()) return tell_begun(fact.as<BallotBegun>());
  if (fact.is<Chosen>()) return tell_chosen(fact.as<Chosen>());
  const bool coordinates =
      fact.is<commit::InDoubt>() && fact.as<commit::InDoubt>().coordinator == event.node;
  if (coordinates) {  // it is not itself that it waits for
    return "is in doubt about " + name_of(fact.as<commit::InDoubt>().txn) +
           ": too few acceptors have replied";
  }
  return commit::tell(event);
}

}  // namespace ordain::paxos_commit
