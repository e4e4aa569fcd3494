// Where a cluster is stuck, clients give up one operation after another, and the goal is missed
// only if they have enough of them for the whole of its bound. One that is never given up says the
// same.
#include "sim/explore/shrink/passes.h"
#include "sim/explore/shrink/tree.h"

namespace ordain::shrinking {

void patient_clients(Search& search) {
  constexpr uint64_t kFew = 3;  // operations that nobody minds
  constexpr uint64_t kTries = 100'000;
  constexpr uint64_t kOtherSeeds = 2;
  const uint64_t asked = search.trial().size.operations;
  if (!search.trial().in_liveness || asked <= kFew) return;
  const Value patient = with_member(search.best(), "clients", "attempts", count_value(kTries));
  const uint64_t clients = number_at(patient, "/clients/count", 1);
  const Duration healing = duration_of(patient.find("duration")).value_or(seconds(10));
  std::vector<Value> candidates;
  for (const Duration start : {healing - milliseconds(1), healing / 2, Duration{}}) {
    Value tree = with_member(patient, "clients", "operations", count_value(clients));
    tree = start.ns > 0 ? with_member(std::move(tree), "clients", "start", duration_value(start))
                        : without_member(std::move(tree), "clients", "start");
    for (Value& one : with_seeds(tree, kOtherSeeds)) candidates.push_back(std::move(one));
  }
  candidates.push_back(patient);
  search.first_smaller(candidates);
}

}  // namespace ordain::shrinking
