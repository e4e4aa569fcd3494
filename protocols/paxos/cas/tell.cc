#include "protocols/paxos/cas/facts.h"
#include "sim/base/text.h"
#include "sim/check/by_node.h"
#include "sim/core/told.h"

namespace ordain::cas_paxos {
namespace {

std::string tell_changed(const Changed& fact) {
  return "has changed k" + std::to_string(fact.key) + " in ballot " + name_of(fact.ballot) +
         (fact.one_round_trip ? ", in one round trip: " : ": ") + names_of(fact.voters) +
         " accepted, " + std::to_string(fact.changes) +
         (fact.changes == 1 ? " operation" : " operations");
}

std::string tell_refused(const Refused& fact) {
  return "refuses ballot " + name_of(fact.ballot) + " of k" + std::to_string(fact.key) +
         ": it has promised " + name_of(fact.promised);
}

}  // namespace

std::string tell(const FactEvent& event) {
  return told(
      event.fact, tell_changed, tell_refused,
      [](const BackedOff& fact) {
        return "backs off from k" + std::to_string(fact.key) + " for " + format_duration(fact.wait);
      },
      [](const Halted&) { return "cannot read what it had promised, and stops for good"; });
}

}  // namespace ordain::cas_paxos
