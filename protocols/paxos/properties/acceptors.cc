#include "protocols/paxos/properties/acceptors.h"

namespace ordain::paxos {

void VoteMonotonic::compare(const Ballot& now, const FactEvent& at, Report& report) {
  Ballot& before = voted[at.node];
  if (now < before) {
    const bool recovered = at.fact.is<Recovered>();
    report.violated(name(),
                    name_of(at.node) + (recovered ? " recovered with" : " moved to") +
                        " a vote in ballot " + name_of(now) + " after it had voted in ballot " +
                        name_of(before),
                    at, recovered ? "recovered" : "accepted");
  }
  before = now;
}

void OneVotePerBallot::compare(const Vote& now, const FactEvent& at, Report& report) {
  Vote& before = vote[at.node];
  if (now.ballot.valid() && now.ballot == before.ballot && now.value != before.value) {
    report.violated(name(),
                    name_of(at.node) + " accepted " + std::to_string(now.value) + " in ballot " +
                        name_of(now.ballot) + " after it had accepted " +
                        std::to_string(before.value),
                    at);
  }
  before = now;
}

void PromiseDurable::on(const Proposed& proposed, const FactEvent& at, Report& report) {
  const Ballot ballot = proposed.ballot;
  const Voters& voters = proposed.voters;
  for (NodeId acceptor(0); acceptor.value < kMaxAcceptors; ++acceptor.value) {
    if (!voters.has(acceptor) || promised.of(acceptor) >= ballot) continue;
    report.violated(name(),
                    name_of(at.node) + " proposes in ballot " + name_of(ballot) +
                        ", counting a Promise from " + name_of(acceptor) +
                        " that is not on that acceptor's disk",
                    at);
    return;
  }
}

}  // namespace ordain::paxos
