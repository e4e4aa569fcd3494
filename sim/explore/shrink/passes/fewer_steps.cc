// Tries random variations of a run of programs, and keeps each that has a shorter counterexample.
// Under one schedule, an operation or a long fault is often needed only for its effect on timing.
#include <algorithm>

#include "sim/base/rng.h"
#include "sim/explore/shrink/passes.h"
#include "sim/explore/shrink/tree.h"

namespace ordain::shrinking {
namespace {

class RunVariations {
 public:
  RunVariations(const Value& original, uint64_t seed)
      : duration_(time_of(original, "duration")), first_fault_(duration_), picks_(seed << 32) {
    for (const Value& fault : faults_of(original)) {
      if (fault.find("at") != nullptr) first_fault_ = std::min(first_fault_, time_of(fault, "at"));
    }
  }

  Value next(const Search& search) {
    constexpr uint64_t kSeeds = 1000;
    Value tree = search.best();
    if (!search.trial().in_liveness) {  // the violation may now come a little later
      const int64_t end = std::min(search.trial().violation.time.ns + 500 * ms, duration_);
      tree.set("duration", duration_value(Duration{std::max(end, time_of(tree, "duration"))}));
    }
    const uint64_t changes = 1 + pick(7);
    if ((changes & 1) != 0) set_seed(tree, 1 + pick(kSeeds));
    if ((changes & 2) != 0) vary_operations(tree);
    if ((changes & 4) != 0) vary_fault(tree);
    return tree;
  }

 private:
  static int64_t time_of(const Value& object, const char* key) {
    return duration_of(object.find(key)).value_or(Duration{}).ns;
  }

  uint64_t pick(uint64_t bound) { return below(mix64(++picks_), bound); }

  // Removes a range of operations, or replaces it with one of its neighbours.
  void vary_operations(Value& tree) {
    constexpr uint64_t kNear = 6;
    const Value* listed = tree.at_pointer("/clients/only");
    if (listed == nullptr || listed->items.empty()) return;
    const size_t count = listed->items.size();
    const size_t first = pick(count), end = first + 1 + pick(count - first);
    std::set<uint64_t> kept;
    for (size_t i = 0; i < count; ++i) {
      if (i < first || i >= end) kept.insert(number_at(listed->items[i], "", 0));
    }
    if (kept.empty() || pick(2) == 0) {
      kept.insert(std::max(number_at(listed->items[first], "", 0), kNear) - kNear +
                  pick(2 * kNear));
    }
    Value numbers = Value::array();
    for (const uint64_t number : kept) numbers.items.push_back(count_value(number));
    tree.find("clients")->set("only", std::move(numbers));
  }

  // No fault moves before the original's first one, because the servers may still be starting.
  void vary_fault(Value& tree) {
    std::vector<Value> faults = faults_of(tree);
    if (faults.empty()) return;
    const size_t chosen = pick(faults.size());
    Value& fault = faults[chosen];
    const int64_t lasts = time_of(fault, "for"), at = time_of(fault, "at");
    const auto part = [&](int64_t time) { return time / 8 * static_cast<int64_t>(1 + pick(7)); };
    const uint64_t change = pick(4);
    if (change == 0 && faults.size() > 1) {
      faults.erase(faults.begin() + static_cast<ptrdiff_t>(chosen));
    } else if (change == 1 && at > first_fault_) {
      fault.set("at", duration_value(Duration{at - part(at - first_fault_)}));
    } else if (lasts >= 8 * ms) {
      fault.set("for", duration_value(Duration{part(lasts) / ms * ms}));
    }
    tree = with_faults(std::move(tree), std::move(faults));
  }

  int64_t duration_, first_fault_;
  uint64_t picks_;
};

// A crash point needs the operations just before it. Earlier ones only decide which latencies these
// get, so removing any single one can lose the failure although none of them is needed.
std::vector<Value> with_last_operations(const Search& search) {
  constexpr ptrdiff_t kMostKept = 8;
  const Value* listed = search.best().at_pointer("/clients/only");
  if (listed == nullptr || search.trial().crash_points.empty()) return {};
  std::vector<Value> out;
  for (ptrdiff_t kept = 2; kept <= kMostKept && kept < std::ssize(listed->items); ++kept) {
    const std::vector<Value> last(listed->items.end() - kept, listed->items.end());
    out.push_back(with_member(search.best(), "clients", "only", Value::array(last)));
  }
  return out;
}

}  // namespace

void fewer_steps(Search& search, const CountSteps& count_steps) {
  constexpr uint64_t kMostMisses = 60;
  if (search.over()) return;
  RunVariations variations(search.start(), search.replays());
  search.first_of(with_last_operations(search));
  uint64_t steps = count_steps(search.best(), search.trial());
  for (uint64_t misses = 0; steps > kReadableSteps && misses < kMostMisses && !search.over();) {
    const Value candidate = variations.next(search);
    uint64_t fewer = 0;
    const bool is_shorter = search.attempt_if(candidate, [&](const Trial& trial) {
      fewer = count_steps(candidate, trial);
      return fewer < steps;
    });
    steps = is_shorter ? fewer : steps;
    misses = is_shorter ? 0 : misses + 1;
  }
}

}  // namespace ordain::shrinking
