// What may be said of each acceptor from its facts. One that reports the loss of an intact disk is
// not excused: it has recovered with nothing.
#pragma once

#include "protocols/paxos/ballot.h"
#include "protocols/paxos/multi/facts.h"
#include "sim/check/by_node.h"
#include "sim/check/hears.h"
#include "sim/core/restart_evidence.h"

namespace ordain::multi_paxos {

class PromiseMonotonic
    : public Hears<PromiseMonotonic, Promised, Accepted, Recovered, DiskLost, Rejoined>,
      public RestartEvidence {
 public:
  static constexpr PropertyText kText{
      "promise_monotonic",
      "an acceptor's promised ballot never decreases, and it accepts no lower ballot, even across "
      "crashes (PMMC, invariants A1 and A2)"};
  void on(const Promised& now, const FactEvent& at, Report& report) {
    keep(now.ballot, " promised ballot ", at, report);
  }
  void on(const Accepted& now, const FactEvent& at, Report& report) {
    keep(now.ballot, " accepted a value in ballot ", at, report);
  }
  void on(const Recovered& now, const FactEvent& at, Report& report) {
    keep(now.ballot, " recovered with a promise of ballot ", at, report);
  }
  void on(const Rejoined& now, const FactEvent& at, Report& report) {
    keep(now.ballot, " promised ballot ", at, report);
  }
  void on(const DiskLost&, const FactEvent& at, Report& report);

 private:
  void keep(const paxos::Ballot& now, const char* did, const FactEvent& at, Report& report);

  ByNode<paxos::Ballot> promised_;
};

class Durability : public Hears<Durability, Accepted, Recovered, DiskLost>, public RestartEvidence {
 public:
  static constexpr PropertyText kText{
      "durability",
      "every accepted value survives a crash, in the acceptor's journal or its snapshot"};
  void on(const Accepted& vote, const FactEvent& at, Report&);
  void on(const Recovered& recovered, const FactEvent& at, Report& report);
  void on(const DiskLost&, const FactEvent& at, Report& report);

 private:
  ByNode<std::vector<bool>> accepted_;  // by slot
};

}  // namespace ordain::multi_paxos
