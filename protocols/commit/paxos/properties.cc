#include "protocols/commit/paxos/properties.h"

#include "sim/check/by_node.h"

namespace ordain::paxos_commit {
namespace {

Ballot ballot_of(const auto& fact) { return {fact.round, fact.leader, fact.life}; }

}  // namespace

void OneValuePerInstance::on(const Accepted& accepted, const FactEvent& at, Report& report) {
  const Ballot ballot = ballot_of(accepted);
  accepted.prepared.for_each([&](NodeId participant) {
    count({{accepted.txn, participant}, ballot, true}, at, report);
  });
  accepted.aborted.for_each([&](NodeId participant) {
    count({{accepted.txn, participant}, ballot, false}, at, report);
  });
}

void OneValuePerInstance::count(const Value& value, const FactEvent& at, Report& report) {
  NodeBits& acceptors = accepted_by[value];
  acceptors.add(at.node);
  if (acceptors.count() < quorum) return;
  const auto [first, fresh] = chosen.emplace(value.instance, value.prepared);
  if (fresh || first->second == value.prepared) return;
  report.violated(name(),
                  names_of(acceptors) + " accepted that " + name_of(value.instance.participant) +
                      (value.prepared ? " is prepared for " : " has aborted ") +
                      name_of(value.instance.txn) + ", but the opposite value was already chosen",
                  at);
}

void PromisesKept::on(const Promised& promise, const FactEvent& at, Report& report) {
  judge(promise.txn, ballot_of(promise), " promises", at, report);
}

void PromisesKept::on(const Accepted& accepted, const FactEvent& at, Report& report) {
  judge(accepted.txn, ballot_of(accepted), " accepts", at, report);
}

// Whoever accepts has promised.
void PromisesKept::judge(Txn txn, const Ballot& ballot, const char* does, const FactEvent& at,
                         Report& report) {
  Ballot& highest = promised[{at.node, txn}];
  if (ballot < highest) {
    report.violated(name(),
                    name_of(at.node) + does + " ballot " + std::to_string(ballot.round) + " for " +
                        name_of(txn) + " after promising ballot " + std::to_string(highest.round),
                    at);
  } else {
    highest = ballot;
  }
}

}  // namespace ordain::paxos_commit
