#include "protocols/paxos/multi/properties/leases.h"

#include <algorithm>

#include "sim/check/by_node.h"

namespace ordain::multi_paxos {

void LeaseExclusion::on(const Elected& elected, const FactEvent&, Report&) {
  highest_ = std::max(highest_, elected.ballot);
}

void LeaseExclusion::on(const ReadServed& read, const FactEvent& at, Report& report) {
  const paxos::Ballot ballot = read.ballot;
  if (ballot >= highest_) return;
  report.violated(name(),
                  name_of(at.node) + " served a read as the leader of ballot " +
                      paxos::name_of(ballot) + " while " + name_of(highest_.node) +
                      " was the leader of ballot " + paxos::name_of(highest_),
                  at);
}

void FreshReads::stale(uint64_t slot, uint64_t missed, const FactEvent& at, Report& report) {
  report.violated(name(),
                  name_of(at.node) + " served a read from the state at slot " +
                      std::to_string(slot) + ", but the operation in slot " +
                      std::to_string(missed) + " had completed before the read began",
                  at);
}

}  // namespace ordain::multi_paxos
