#include "protocols/sharding/ring/tell.h"

#include "protocols/sharding/ring/facts.h"
#include "sim/check/by_node.h"

namespace ordain::ring_store {
namespace {

std::string keys(uint64_t count) { return std::to_string(count) + (count == 1 ? " key" : " keys"); }
std::string key(uint64_t number) { return "k" + std::to_string(number); }
std::string ring(uint64_t number) { return "ring version " + std::to_string(number); }

std::string tell_ring(const Fact& fact) {
  if (fact.is<RingAnnounced>()) {
    const auto announced = fact.as<RingAnnounced>();
    return "(the operator) announces " + ring(announced.ring) + ": " + names_of(announced.members);
  }
  if (fact.is<RingSettled>())
    return "(the operator) learns that the move to " + ring(fact.as<RingSettled>().ring) +
           " is done";
  if (fact.is<TookOver>() && fact.as<TookOver>().keys > 0) {
    const auto took_over = fact.as<TookOver>();
    return "takes over " + keys(took_over.keys) + " in " + ring(took_over.ring);
  }
  if (fact.is<Suspected>()) return "suspects " + name_of(fact.as<Suspected>().node);
  if (fact.is<Trusted>()) return "no longer suspects " + name_of(fact.as<Trusted>().node);
  return "";
}

}  // namespace

std::string tell(const FactEvent& event) {
  const Fact& fact = event.fact;
  if (fact.is<WriteRouted>()) {
    const auto routed = fact.as<WriteRouted>();
    // The fact omits an owner that is suspected and has no substitute.
    const std::string sends =
        "sends " + key(routed.key) + " to replicas on " + names_of(routed.hosts);
    const NodeBits substitutes{routed.hosts.bits & ~routed.owners.bits};
    const NodeBits replaced{routed.owners.bits & ~routed.hosts.bits};
    if (substitutes.empty()) return sends;
    return sends + " (" + names_of(substitutes) + " in place of " + names_of(replaced) + ")";
  }
  if (fact.is<HintKept>()) {
    const auto hint = fact.as<HintKept>();
    return "stores a hinted replica of " + key(hint.key) + " for " + name_of(hint.owner);
  }
  if (fact.is<HandedOver>()) {
    const auto handed = fact.as<HandedOver>();
    return "deletes its copy of " + key(handed.key) + " after a handoff: it is now on " +
           names_of(handed.owners);
  }
  if (fact.is<Repaired>()) {
    const auto repaired = fact.as<Repaired>();
    if (repaired.server == event.node)
      return "updates its own " + key(repaired.key) + " by read repair";
    return "sends " + name_of(repaired.server) + " a read repair for " + key(repaired.key);
  }
  if (fact.is<Synchronised>()) {
    const auto synchronised = fact.as<Synchronised>();
    return "compares Merkle trees with " + name_of(synchronised.with) + ": " +
           keys(synchronised.keys) + (synchronised.keys == 1 ? " differs" : " differ");
  }
  if (fact.is<Recovered>() && fact.as<Recovered>().lost)
    return "lost data on its disk and still has " + keys(fact.as<Recovered>().keys);
  if (fact.is<Full>() && !fact.as<Full>().refused) {
    return "runs out of memory (operations in progress: " +
           std::to_string(fact.as<Full>().operations) + ")";
  }
  if (fact.is<Halted>()) return "halts: its durable state is unreadable";
  return tell_ring(fact);
}

}  // namespace ordain::ring_store
