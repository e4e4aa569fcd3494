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
  return promise + "; it last accepted " + number(vote.value) + " in ballot " +
         name_of(vote.ballot);
}

std::string tell_refused(const Refused& fact) {
  const std::string what =
      fact.step == Step::prepare ? "rejects Prepare for ballot " : "rejects Accept for ballot ";
  return what + name_of(fact.ballot) + ": it has promised " + name_of(fact.promised);
}

std::string tell_proposed(const Proposed& fact) {
  const std::string ballot = name_of(fact.ballot) + " with promises from " + names_of(fact.voters);
  if (fact.value == kNoValue) return "opens fast ballot " + ballot;
  const std::string proposes = "proposes " + number(fact.value) + " in ballot " + ballot;
  if (!fact.bound.valid()) return proposes;
  return proposes + "; it adopts this value from ballot " + name_of(fact.bound);
}

std::string tell_learned(const Learned& fact) {
  if (!fact.ballot.valid())
    return std::string("is notified that ") + number(fact.value) + " is chosen";
  return std::string("learns that ") + number(fact.value) + " is chosen: " + names_of(fact.voters) +
         " accepted ballot " + name_of(fact.ballot);
}

std::string tell_recovered(const Recovered& fact) {
  const Ballot promised = fact.promised;
  if (!promised.valid()) return "recovers from disk: no promise";
  const Vote vote = vote_of(fact);
  const std::string text = std::string("recovers from disk: promised ") + name_of(promised);
  if (!vote.ballot.valid()) return text + ", accepted nothing";
  return text + ", accepted " + number(vote.value) + " in " + name_of(vote.ballot);
}

}  // namespace

std::string format_back_off(Duration wait) {
  constexpr int64_t kThreeDigits = 1000;
  int64_t unit = 1;
  while (wait.ns / unit >= kThreeDigits) unit *= 10;
  return format_duration(Duration{(wait.ns + unit / 2) / unit * unit});
}

std::string tell(const FactEvent& event) {
  return told(
      event.fact, tell_promised, tell_refused, tell_proposed, tell_learned, tell_recovered,
      [](const BallotBegun& fact) { return "sends Prepare for ballot " + name_of(fact.ballot); },
      [](const Accepted& fact) {
        return "accepts " + number(fact.value) + (fact.fast ? " from a client" : "") +
               " in ballot " + name_of(fact.ballot);
      },
      [](const BackedOff& fact) { return "backs off for " + format_back_off(fact.wait); },
      [](const Collided& fact) {
        return "detects a collision of " + std::to_string(fact.values) + " values in ballot " +
               name_of(fact.ballot);
      },
      [](const Halted&) { return "halts: its persisted promise is unreadable"; });
}

}  // namespace ordain::paxos
