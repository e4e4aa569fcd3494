// Reduces the stalls of a race, of which a run has hundreds.
//
// Delta debugging does not work here, because removing a stall moves all later requests. Removing
// the last stalls leaves the earlier run unchanged, so this pass first finds the last one that the
// failure needs. It then tries that stall alone, and in place of all stalls a series of copies of
// one of the last. Whenever such a series fails, it is cut in the same way.
#include <algorithm>
#include <set>

#include "sim/explore/shrink/passes.h"
#include "sim/explore/shrink/tree.h"

namespace ordain::shrinking {
namespace {

Duration stall_time(const Value& fault, const char* key) {
  return duration_of(fault.find(key)).value_or(Duration{});
}

bool is_listed_stall(const Value& fault) {
  return duration_of(fault.find("at")) && duration_of(fault.find("for")) &&
         (fault.at_pointer("/stall/call") != nullptr ||
          fault.at_pointer("/stall/offset") != nullptr);
}

std::vector<Value> listed_stalls(const Search& search) {
  std::vector<Value> out = faults_of(search.best());
  std::erase_if(out, [](const Value& fault) { return !is_listed_stall(fault); });
  return out;
}

// Keeps the other faults, in their order.
bool try_stalls(Search& search, const std::vector<Value>& stalls) {
  std::vector<Value> faults;
  auto next = stalls.begin();
  for (const Value& fault : faults_of(search.best())) {
    if (is_listed_stall(fault)) continue;
    while (next != stalls.end() && stall_time(*next, "at") < stall_time(fault, "at")) {
      faults.push_back(*next++);
    }
    faults.push_back(fault);
  }
  faults.insert(faults.end(), next, stalls.end());
  return search.attempt(with_faults(search.best(), std::move(faults)));
}

// A violation before healing mostly follows its stall closely. Final reads tell nothing about it.
void drop_last_stalls(Search& search) {
  const std::vector<Value> all = listed_stalls(search);
  ptrdiff_t too_few = 0, enough = std::count_if(all.begin(), all.end(), [&](const Value&stall) {
                           return stall_time(stall, "at").ns <= search.trial().violation.time.ns;
                         });
  for (ptrdiff_t cut = search.trial().in_liveness ? enough : 1;
       too_few + 1 < enough && !search.over(); cut = std::min(2 * cut, enough)) {
    const ptrdiff_t count = std::max(enough - cut, (too_few + enough) / 2);
    (try_stalls(search, {all.begin(), all.begin() + count}) ? enough : too_few) = count;
  }
  try_stalls(search, {all.begin(), all.begin() + enough});
}

// The last stall may only have let a client see the damage of an earlier one.
std::vector<Value> last_stalls_by_site(const std::vector<Value>& stalls) {
  constexpr size_t kSuspects = 7;
  std::vector<Value> out;
  std::set<std::string> sites;
  for (auto stall = stalls.rbegin(); stall != stalls.rend() && out.size() < kSuspects; ++stall) {
    if (sites.insert(write_value_inline(*stall->find("stall"))).second) out.push_back(*stall);
  }
  return out;
}

// Returns at most `count` copies, with gaps in which the other threads run undisturbed.
std::vector<Value> stall_series(Value stall, Duration length, Duration from, Duration until,
                                size_t count) {
  constexpr Duration kLeastGap = milliseconds(20);
  stall.set("for", duration_value(length));
  std::vector<Value> out;
  for (Duration at = from; at < until && out.size() < count;
       at = at + length + length / 2 + kLeastGap) {
    out.emplace_back(stall).set("at", duration_value(at));
  }
  return out;
}

}  // namespace

void fewer_stalls(Search& search) {
  constexpr int64_t kMostMisses = 32;
  constexpr size_t kFew = 3;
  std::vector<Value> stalls = listed_stalls(search);
  if (stalls.size() <= kFew || try_stalls(search, {})) return;
  const Duration start = stall_time(stalls.front(), "at");
  Duration longest{};
  for (const Value& stall : stalls) longest = std::max(longest, stall_time(stall, "for"));
  drop_last_stalls(search);
  const std::vector<Value> suspects = last_stalls_by_site(listed_stalls(search));
  size_t tried = 0;
  bool has_series = false;
  for (int64_t misses = 0, round = 0; misses < kMostMisses && !search.over(); ++round) {
    stalls = listed_stalls(search);
    if (stalls.size() <= kFew) return;
    if (misses == 0 && (try_stalls(search, {stalls.back()}) ||
                        try_stalls(search, {stalls.end() - kFew, stalls.end()}))) {
      return;
    }
    // The site of a series that has failed gets every other attempt.
    const bool keeps_site = has_series && misses % 2 == 0;
    const size_t turn = keeps_site ? static_cast<size_t>(misses) / 2 : tried / suspects.size();
    const Value& suspect = keeps_site ? stalls.back() : suspects[tried++ % suspects.size()];
    // More requests pass a long stall. The judge refuses one that the scenario does not allow.
    const Duration lengths[] = {milliseconds(300), std::min(milliseconds(100), longest), {}};
    const Duration length =
        std::max(stall_time(suspect, "for"), lengths[turn % std::size(lengths)]);
    // The series begins early, or shortly before the stall: the failure may need another fault.
    const Duration near = std::max(stall_time(suspect, "at") - length * int64_t{kFew}, start);
    const Duration from = (misses % 3 == 2 ? near : start) + milliseconds(11 * round);
    if (try_stalls(search,
                   stall_series(suspect, length, from, stall_time(search.best(), "duration"),
                                stalls.size() - 1))) {
      drop_last_stalls(search);
      misses = 0;
      has_series = true;
    } else {
      ++misses;
    }
  }
}

}  // namespace ordain::shrinking
