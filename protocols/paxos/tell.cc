#include "protocols/paxos/tell.h"

#include "protocols/paxos/facts.h"
#include "sim/base/text.h"
#include "sim/check/by_node.h"
#include "sim/core/told.h"

namespace ordain::paxos {
namespace {

std::string number(Value value) { return std::to_string(value); }

std::string tell_promised(const Promised& fact) {
  const Vote vote = vote_of(fact);
  const std::string promise = std::string("promises ballot ") + name_of(fact.ballot);
  if (!vote.ballot.valid()) return promise;
  return promise + ", and reports its vote for " + number(vote.value) + " in ballot " +
         name_of(vote.ballot);
}

std::string tell_refused(const Refused& fact) {
  const std::string what =
      fact.step == Step::prepare ? "refuses to prepare ballot " : "refuses the proposal of ballot ";
  return what + name_of(fact.ballot) + ": it has promised " + name_of(fact.promised);
}

std::string tell_proposed(const Proposed& fact) {
  const std::string promises =
      std::string("has the promises of ") + names_of(fact.voters) + " and ";
  const std::string ballot = std::string(" in ballot ") + name_of(fact.ballot);
  if (fact.value == kNoValue)
    return promises + "lets the acceptors take any client's value" + ballot;
  const std::string proposes = promises + "proposes " + number(fact.value) + ballot;
  if (!fact.bound.valid()) return proposes;
  return proposes + ", as that may have been chosen in " + name_of(fact.bound);
}

std::string tell_learned(const Learned& fact) {
  if (!fact.ballot.valid()) return std::string("is told that ") + number(fact.value) + " is chosen";
  return std::string("learns that ") + number(fact.value) + " is chosen: " + names_of(fact.voters) +
         " accepted it in ballot " + name_of(fact.ballot);
}

std::string tell_recovered(const Recovered& fact) {
  const Ballot promised = fact.promised;
  if (!promised.valid()) return "recovers from its disk, which holds no promise";
  const Vote vote = vote_of(fact);
  const std::string text = std::string("recovers from its disk: promised ") + name_of(promised);
  if (!vote.ballot.valid()) return text + ", no vote";
  return text + ", voted for " + number(vote.value) + " in " + name_of(vote.ballot);
}

}  // namespace

std::string tell(const FactEvent& event) {
  return told(
      event.fact, tell_promised, tell_refused, tell_proposed, tell_learned, tell_recovered,
      [](const BallotBegun& fact) { return "begins ballot " + name_of(fact.ballot); },
      [](const Accepted& fact) {
        return "accepts " + number(fact.value) + (fact.fast ? " from its client" : "") +
               " in ballot " + name_of(fact.ballot);
      },
      [](const BackedOff& fact) { return "backs off for " + format_duration(fact.wait); },
      [](const Collided& fact) {
        return "sees that " + std::to_string(fact.values) + " values collide in ballot " +
               name_of(fact.ballot);
      },
      [](const Halted&) { return "cannot read what it had promised, and stops for good"; });
}

}  // namespace ordain::paxos
