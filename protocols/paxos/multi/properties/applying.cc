#include "protocols/paxos/multi/properties/applying.h"

#include <algorithm>

#include "sim/base/quirks/protocols.h"

namespace ordain::multi_paxos {

void PrefixExecution::on(const Applied& applied, const FactEvent& at, Report& report) {
  uint64_t& executed = executed_[at.node];
  if (applied.slot != executed + 1) {
    report.violated(name(),
                    name_of(at.node) + " executed slot " + std::to_string(applied.slot) +
                        " after slot " + std::to_string(executed),
                    at, applied.slot > executed ? "left out" : "again");
  }
  executed = applied.slot;
}

void StateMachineSafety::on(const Applied& applied, const FactEvent& at, Report& report) {
  const auto* first = ledger_.applied(applied.slot, {applied.value, applied.state_hash, at.node});
  if (first == nullptr) {
    const auto early = snapshots_.find(applied.slot);
    if (early != snapshots_.end() && early->second.state_hash != applied.state_hash)
      differs(early->second, applied.slot, at, report);
    return;
  }
  if (first->entry == applied.value) return differs(*first, applied.slot, at, report);
  report.violated(name(),
                  name_of(first->node) + " and " + name_of(at.node) +
                      " executed different values in slot " + std::to_string(applied.slot),
                  at, "value");
}

void StateMachineSafety::on(const SnapshotInstalled& installed, const FactEvent& at,
                            Report& report) {
  if (const auto* first = ledger_.restored(installed.slot, installed.state_hash))
    return differs(*first, installed.slot, at, report);
  if (rules_.has(quirk::partial_consensus_checks)) return;
  const kv::SameStates::State now{0, installed.state_hash, at.node};
  const auto& early = snapshots_.emplace(installed.slot, now).first->second;
  if (early.state_hash != now.state_hash) differs(early, installed.slot, at, report);
}

void StateMachineSafety::differs(const kv::SameStates::State& first, uint64_t slot,
                                 const FactEvent& at, Report& report) const {
  report.violated(name(),
                  name_of(first.node) + " and " + name_of(at.node) +
                      " have different states after slot " + std::to_string(slot),
                  at, "state");
}

void ExactlyOnce::on(const Applied& applied, const FactEvent& at, Report& report) {
  const auto first = ledger_.applied(applied.slot, applied.client, applied.sequence);
  if (!first) return;
  report.violated(name(),
                  kv::command_name(applied.client, applied.sequence, servers_) +
                      " took effect in slot " + std::to_string(*first) + " and in slot " +
                      std::to_string(applied.slot),
                  at);
}

void Validity::on_operation(const OpRecord& record, Report&) {
  if (record.op.phase != OpPhase::invoke) return;
  std::vector<uint64_t>& issued = issued_[record.client];
  const auto at = std::lower_bound(issued.begin(), issued.end(), record.op.number);
  issued.insert(at, record.op.number);
}

void Validity::on(const Applied& applied, const FactEvent& at, Report& report) {
  if (applied.sequence == 0 || applied.client.value >= nodes_) return;
  const std::vector<uint64_t>& issued = issued_[applied.client];
  if (std::binary_search(issued.begin(), issued.end(), applied.sequence)) return;
  report.violated(name(),
                  name_of(at.node) + " executed " +
                      kv::command_name(applied.client, applied.sequence, servers_) +
                      ", which no client has issued",
                  at);
}

}  // namespace ordain::multi_paxos
