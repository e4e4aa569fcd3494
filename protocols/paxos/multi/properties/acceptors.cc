#include "protocols/paxos/multi/properties/acceptors.h"

#include <algorithm>
#include <utility>

namespace ordain::multi_paxos {

void PromiseMonotonic::keep(const paxos::Ballot& now, const char* did, const FactEvent& at,
                            Report& report) {
  paxos::Ballot& before = promised_[at.node];
  if (now < before) {
    report.violated(name(),
                    name_of(at.node) + did + paxos::name_of(now) +
                        " after it had promised ballot " + paxos::name_of(before),
                    at, at.fact.type->name);
  }
  before = std::max(before, now);
}

void PromiseMonotonic::on(const DiskLost&, const FactEvent& at, Report& report) {
  const paxos::Ballot before = std::exchange(promised_[at.node], {});
  if (!before.valid() || latest_restart(at.node) != RestartKind::intact_disk) return;
  report.violated(name(),
                  name_of(at.node) + " has lost its promise of ballot " + paxos::name_of(before) +
                      ", although no fault has damaged its disk",
                  at, at.fact.type->name);
}

void Durability::on(const DiskLost&, const FactEvent& at, Report& report) {
  if (latest_restart(at.node) == RestartKind::intact_disk) on(Recovered{}, at, report);
  accepted_[at.node].clear();
}

void Durability::on(const Accepted& vote, const FactEvent& at, Report&) {
  std::vector<bool>& accepted = accepted_[at.node];
  if (vote.slot >= accepted.size()) accepted.resize(vote.slot + 1);
  accepted[vote.slot] = true;
}

// Slots up to the snapshot are in it. Behind it, what was accepted must lie between the first and
// the last slot of the log; a gap further in cannot come about, as a journal is only cut at its
// ends.
void Durability::on(const Recovered& recovered, const FactEvent& at, Report& report) {
  const std::vector<bool>& accepted = accepted_[at.node];
  const uint64_t first = recovered.first == 0 ? accepted.size() : recovered.first;
  for (uint64_t slot = recovered.snapshot + 1; slot < accepted.size(); ++slot) {
    if (slot == first) slot = recovered.last + 1;
    if (slot >= accepted.size()) return;
    if (!accepted[slot]) continue;
    return report.violated(name(),
                           name_of(at.node) + " has lost its accepted value for slot " +
                               std::to_string(slot) +
                               ", and none of its snapshots covers that slot",
                           at);
  }
}

}  // namespace ordain::multi_paxos
