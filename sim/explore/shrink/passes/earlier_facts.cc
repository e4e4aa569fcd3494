// A fault that waits for the nth report of a fact waits for an earlier one.
#include "sim/explore/shrink/passes.h"
#include "sim/explore/shrink/tree.h"

namespace ordain::shrinking {

void earlier_facts(Search& search) {
  constexpr uint64_t kFirstReports = 4, kSoonerSeeds = 2;
  constexpr size_t kFewFaultsLeft = 3;
  const size_t count = faults_of(search.best()).size();
  for (size_t i = 0; i < count && count <= kFewFaultsLeft; ++i) {
    const Value base = search.best();
    const uint64_t nth = number_at(faults_of(base)[i], "/when/nth", 1);
    std::vector<Value> candidates;
    for (uint64_t n = 1; n < nth; n = n < kFirstReports ? n + 1 : 2 * n) {
      std::vector<Value> faults = faults_of(base);
      faults[i].find("when")->set("nth", count_value(n));
      for (Value& tree : with_seeds(with_faults(base, std::move(faults)), kSoonerSeeds)) {
        candidates.push_back(std::move(tree));
      }
    }
    search.first_of(candidates, search.trial().size.events - 1);
  }
}

}  // namespace ordain::shrinking
