// The statements of Paxos and Fast Paxos (sim/check/statements.h).
#pragma once

#include "protocols/paxos/properties/setting.h"
#include "protocols/paxos/properties/vote_ledger.h"
#include "sim/check/statements.h"

namespace ordain::paxos {

// A quorum has accepted the value in the ballot, whether or not any node has learned it.
struct ChosenValue {
  Ballot ballot;
  Value value = kNoValue;
  BOOST_DESCRIBE_CLASS(ChosenValue, (), (ballot, value), (), ())
};

template <Setting (*SettingOf)(const ClusterPlan&)>
TruthRule chosen_values(const ClusterPlan& plan, Statements& /*initial*/) {
  return [ledger = VoteLedger(SettingOf(plan).quorums)](const FactEvent& event,
                                                        Statements& now) mutable {
    const Fact& fact = event.fact;
    if ((fact.is<Accepted>() && ledger.note(fact.as<Accepted>(), event.node)) ||
        (fact.is<Recovered>() && ledger.note(fact.as<Recovered>(), event.node)))
      now.add(ChosenValue{ledger.chosen().back().ballot, ledger.chosen().back().value});
  };
}

}  // namespace ordain::paxos
