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
                  name_of(at.node) + " answered a read as the leader of ballot " +
                      paxos::name_of(ballot) + " while " + name_of(highest_.node) +
                      " led in ballot " + paxos::name_of(highest_),
                  at);
}

void FreshReads::stale(uint64_t slot, uint64_t missed, const FactEvent& at, Report& report) {
  report.violated(name(),
                  name_of(at.node) + " answered a read from the state after slot " +
                      std::to_string(slot) + ", though an operation of slot " +
                      std::to_string(missed) + " was over before it was asked",
                  at);
}

}  // namespace ordain::multi_paxos
