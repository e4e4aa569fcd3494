#include "protocols/paxos/properties/probes.h"

namespace ordain::paxos {
namespace {

bool bound(const Fact& fact) { return fact.as<Proposed>().bound.valid(); }
bool at_prepare(const Fact& fact) { return fact.as<Refused>().step == Step::prepare; }
bool at_accept(const Fact& fact) { return fact.as<Refused>().step == Step::accept; }
bool fast(const Fact& fact) { return fact.as<Accepted>().fast; }
bool with_vote(const Fact& fact) { return fact.as<Recovered>().voted.valid(); }

}  // namespace

const std::vector<ProbeInfo>& probes() {
  static const std::vector<ProbeInfo> all = {
      {"value_learned", "a learner learned the chosen value", &kFactType<Learned>},
      {"value_adopted", "a proposer adopted the value of an earlier ballot", &kFactType<Proposed>,
       bound},
      {"prepare_refused", "an acceptor rejected a Prepare", &kFactType<Refused>, at_prepare},
      {"accept_refused", "an acceptor rejected an Accept because it had promised a higher ballot",
       &kFactType<Refused>, at_accept},
      {"backed_off", "a proposer backed off after it was preempted", &kFactType<BackedOff>},
      {"vote_recovered", "an acceptor recovered an accepted value after a crash",
       &kFactType<Recovered>, with_vote},
      {"server_halted", "a server halted because its disk was unreadable", &kFactType<Halted>},
  };
  return all;
}

const std::vector<ProbeInfo>& fast_probes() {
  static const std::vector<ProbeInfo> all = {
      {"fast_vote", "an acceptor accepted a value directly from a client", &kFactType<Accepted>,
       fast},
      {"collided", "acceptors accepted different values in a fast ballot", &kFactType<Collided>},
  };
  return all;
}

}  // namespace ordain::paxos
