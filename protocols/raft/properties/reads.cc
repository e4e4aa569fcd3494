#include "protocols/raft/properties/reads.h"

namespace ordain::raft {

std::vector<const FactType*> NoStaleRead::facts() const {
  if (!bypassed) return {};
  return Hears::facts();
}

void NoStaleRead::on(const ReadServed& served, const FactEvent& at, Report& report) {
  const auto missed = ledger.read(served.index, served.client, served.sequence);
  if (!missed) return;
  report.violated(name(),
                  name_of(at.node) + " served a read from the state at index " +
                      std::to_string(served.index) + ", but index " + std::to_string(*missed) +
                      " had been acknowledged before the read began",
                  at);
}

std::vector<const FactType*> LeaseExclusion::facts() const {
  if (!leases) return {};
  return Hears::facts();
}

void LeaseExclusion::on(const Elected& won, const FactEvent& at, Report&) {
  if (won.term <= term) return;
  term = won.term;
  leader = at.node;
}

void LeaseExclusion::on(const LeaseHeld& held, const FactEvent& at, Report& report) {
  if (held.term >= term) return;
  report.violated(name(),
                  name_of(at.node) + " holds a lease as leader of term " +
                      std::to_string(held.term) + " while " + name_of(leader) +
                      " is leader of term " + std::to_string(term),
                  at);
}

}  // namespace ordain::raft
