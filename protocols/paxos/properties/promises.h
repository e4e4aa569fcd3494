// That acceptors keep their promises, crashes or not (Paxos Made Simple, 2.2 and 2.5): the same for
// the one decree of a Synod and for each register of CASPaxos, in the facts of each.
#pragma once

#include <algorithm>
#include <utility>

#include "protocols/paxos/ballot.h"
#include "sim/check/by_node.h"
#include "sim/check/hears.h"

namespace ordain::paxos {

// Of a fact that tells of a promise on an acceptor's disk: who accepts in a ballot has promised it.
Ballot promise_of(const auto& fact) {
  if constexpr (requires { fact.promised; }) {
    return fact.promised;
  } else {
    return fact.ballot;
  }
}

// The highest ballot that each acceptor has promised, on its disk, as far as is known.
class PromiseLedger {
 public:
  const Ballot& of(NodeId acceptor) { return promised_[acceptor]; }
  // Raises it by a fact that tells of a promise; what it was before.
  Ballot note(const auto& fact, NodeId acceptor) {
    Ballot& promised = promised_[acceptor];
    return std::exchange(promised, std::max<Ballot>(promised, promise_of(fact)));
  }
  void encode(Encoder& out) const { ordain::encode(out, promised_); }

 private:
  ByNode<Ballot> promised_;
};

template <class Promised, class Accepted, class Recovered>
struct Promises {
  struct Monotonic : Hears<Monotonic, Promised, Accepted, Recovered> {
    static constexpr PropertyText kText{
        "promise_monotonic",
        "an acceptor's promised ballot never decreases, even across crashes (2.2, 2.5)"};
    void on(const Accepted& vote, const FactEvent& at, Report&) { promised.note(vote, at.node); }
    void on(const auto& told, const FactEvent& at, Report& report) {
      const Ballot before = promised.note(told, at.node);
      if (promise_of(told) >= before) return;
      const char* did =
          at.fact.is<Promised>() ? " promised ballot " : " recovered with a promise of ballot ";
      report.violated(kText.name,
                      name_of(at.node) + did + name_of(promise_of(told)) +
                          " after it had promised ballot " + name_of(before),
                      at, at.fact.type->name);
    }

    PromiseLedger promised;
    BOOST_DESCRIBE_CLASS(Monotonic, (), (promised), (), ())
  };

  struct NothingAcceptedBelow : Hears<NothingAcceptedBelow, Promised, Accepted, Recovered> {
    static constexpr PropertyText kText{
        "accept_below_promise",
        "an acceptor accepts no ballot lower than the one it has promised (P1a)"};
    void on(const auto& told, const FactEvent& at, Report&) { promised.note(told, at.node); }
    void on(const Accepted& vote, const FactEvent& at, Report& report) {
      const Ballot before = promised.note(vote, at.node);
      if (vote.ballot >= before) return;
      std::string what;
      if constexpr (requires { vote.value; }) what = " " + std::to_string(vote.value);
      report.violated(kText.name,
                      name_of(at.node) + " accepted" + what + " in ballot " + name_of(vote.ballot) +
                          " after it had promised ballot " + name_of(before),
                      at);
    }

    PromiseLedger promised;
    BOOST_DESCRIBE_CLASS(NothingAcceptedBelow, (), (promised), (), ())
  };
};

}  // namespace ordain::paxos
