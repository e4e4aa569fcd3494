// Reduces the stalls of a race, of which a run has hundreds.
//
// Delta debugging does not work here, because removing a stall moves all later requests. Removing
// the last stalls leaves the earlier run unchanged, so this pass first finds the last one that the
// failure needs. It then looks for a pattern: one or a few of the last stalls that cause the
// failure again when they are repeated. Ever shorter series of that pattern are tried with other
// seeds.
//
// A reset or delay of one TCP segment must also hit a certain request, so it counts as a stall
// here.
#include <algorithm>
#include <bit>
#include <set>

#include "sim/explore/shrink/concretise.h"
#include "sim/explore/shrink/passes.h"
#include "sim/explore/shrink/tree.h"
#include "sim/scenario/prepared_run.h"

namespace ordain::shrinking {
namespace {

constexpr size_t kFewListedStalls = 3;

Duration end_of_stall(const Value& stall) {
  return time_at(stall, "at") + time_at(stall, "for") +
         duration_of(stall.at_pointer("/delay/by")).value_or(Duration{});
}

bool hits_one_segment(const Value& fault) {
  const Value* delayed = fault.at_pointer("/delay/message");
  return fault.find("reset") != nullptr || (delayed != nullptr && delayed->text == "data" &&
                                            fault.at_pointer("/delay/single") != nullptr);
}

bool is_listed_stall(const Value& fault) {
  if (!duration_of(fault.find("at"))) return false;
  if (hits_one_segment(fault)) return true;
  return duration_of(fault.find("for")) && (fault.at_pointer("/stall/call") != nullptr ||
                                            fault.at_pointer("/stall/offset") != nullptr);
}

std::vector<Value> listed_stalls(const Value& tree) {
  std::vector<Value> out = faults_of(tree);
  std::erase_if(out, [](const Value& fault) { return !is_listed_stall(fault); });
  std::stable_sort(out.begin(), out.end(), [](const Value& a, const Value& b) {
    return time_at(a, "at") < time_at(b, "at");
  });
  return out;
}

// Keeps the other faults, in their order.
bool try_stalls(Search& search, const std::vector<Value>& stalls) {
  std::vector<Value> faults;
  auto next = stalls.begin();
  for (const Value& fault : faults_of(search.best())) {
    if (is_listed_stall(fault)) continue;
    while (next != stalls.end() && time_at(*next, "at") < time_at(fault, "at")) {
      faults.push_back(*next++);
    }
    faults.push_back(fault);
  }
  faults.insert(faults.end(), next, stalls.end());
  return search.attempt(with_faults(search.best(), std::move(faults)));
}

// A violation before healing mostly follows its stall closely. Final reads tell nothing about it.
void drop_last_stalls(Search& search) {
  const std::vector<Value> all = listed_stalls(search.best());
  ptrdiff_t too_few = 0, enough = std::count_if(all.begin(), all.end(), [&](const Value&stall) {
                           return time_at(stall, "at").ns <= search.trial().violation.time.ns;
                         });
  for (ptrdiff_t cut = search.trial().in_liveness ? enough : 1;
       too_few + 1 < enough && !search.over(); cut = std::min(2 * cut, enough)) {
    const ptrdiff_t count = std::max(enough - cut, (too_few + enough) / 2);
    (try_stalls(search, {all.begin(), all.begin() + count}) ? enough : too_few) = count;
  }
  try_stalls(search, {all.begin(), all.begin() + enough});
}

bool has_few_stalls(const Search& search) {
  return listed_stalls(search.best()).size() <= kFewListedStalls;
}

void keep_needed_stalls(Search& search) {
  drop_last_stalls(search);
  const std::vector<Value> stalls = listed_stalls(search.best());
  for (const ptrdiff_t count : {size_t{1}, kFewListedStalls}) {
    if (count >= std::ssize(stalls) || try_stalls(search, {stalls.end() - count, stalls.end()}))
      return;
  }
}

// The stalls may only have shifted a request into another fault, as some other seed also does.
bool fails_without_stalls(Search& search) {
  constexpr uint64_t kSeedsWithoutStalls = 8;
  std::vector<Value> others = faults_of(search.best());
  std::erase_if(others, is_listed_stall);
  return !others.empty() &&
         search.first_of(with_seeds(with_faults(search.best(), others), kSeedsWithoutStalls));
}

struct StallPattern {
  std::vector<Value> stalls;
  bool is_in_place = false;  // it keeps the seed and the other faults, and ends at the last stall
};

// More requests pass a long stall. The judge refuses one that the scenario does not allow.
Value lengthened_stall(Value stall) {
  if (Value* delay = stall.find("delay")) {
    delay->set("by", duration_value(std::max(time_at(*delay, "by"), seconds(1))));
  }
  if (hits_one_segment(stall)) return stall;
  stall.set("for", duration_value(std::max(time_at(stall, "for"), milliseconds(300))));
  return stall;
}

// Returns in turn the pattern, and a long stall at its last site at the same or the next arrival.
// One request may pass a site several times, as when it takes a lock twice.
StallPattern varied_pattern(StallPattern pattern, int turn) {
  if (turn % 3 == 0 || hits_one_segment(pattern.stalls.back())) return pattern;
  Value stall = lengthened_stall(pattern.stalls.back());
  const uint64_t nth = number_at(stall, "/stall/nth", 1);
  if (turn % 3 == 2) stall.find("stall")->set("nth", count_value(nth + 1));
  pattern.stalls = {stall};
  return pattern;
}

// The last stall may only have let a client see the damage of an earlier one. Some races need a
// short stall, because further requests repair the damage.
std::vector<StallPattern> suspect_patterns(const std::vector<Value>& stalls) {
  constexpr size_t kSingleSuspects = 14;
  std::vector<StallPattern> out;
  std::set<std::pair<std::string, uint64_t>> seen;
  for (size_t i = stalls.size(); i-- > 0 && out.size() < kSingleSuspects;) {
    for (const Value& stall : {lengthened_stall(stalls[i]), stalls[i]}) {
      const auto octave = std::bit_floor(static_cast<uint64_t>(time_at(stall, "for").ns / ms));
      Value site = stall;
      for (const char* key : {"at", "for"}) site.erase(key);
      if (seen.emplace(write_value_inline(site), octave).second) out.push_back({{stall}});
    }
  }
  for (ptrdiff_t count = 2; count <= std::min<ptrdiff_t>(kFewListedStalls, std::ssize(stalls));
       ++count) {
    out.push_back({{stalls.end() - count, stalls.end()}});
  }
  return out;
}

class StallSeries {
 public:
  explicit StallSeries(Search& search)
      : search_(search),
        seed_(seed_of(search.best())),
        start_(time_at(listed_stalls(search.best()).front(), "at")),
        faults_end_(duration_of(search.best().at_pointer("/config/faults_end"))),
        end_(std::max(time_at(search.best(), "duration"), faults_end_.value_or(Duration{}))) {}

  // Gives each pattern one long series. One that fails gets many attempts with half as many stalls.
  void reduce(const std::vector<StallPattern>& patterns) {
    for (StallPattern pattern : patterns) {
      if (has_few_stalls(search_)) return;
      if (!attempt_long_series(pattern)) continue;
      const int most_misses = pattern.is_in_place ? 12 : 60;  // a run in place is long
      for (int misses = 0; misses < most_misses && !has_few_stalls(search_);) {
        StallPattern varied = varied_pattern(pattern, misses++);
        if (!attempt(varied, std::max(stalls().size() / 2, kFewListedStalls))) continue;
        pattern = std::move(varied);
        misses = 0;
      }
    }
  }

  // Looks for a run in which the few stalls hit a cluster's first operations.
  void shorten() {
    constexpr int kEarlyRuns = 32;
    if (!faults_end_ || search_.trial().in_liveness) return;
    for (int i = 0; i < kEarlyRuns && search_.trial().size.operations > kReadableSteps; ++i) {
      const std::vector<Value> few = stalls();
      if (few.empty()) return;
      attempt(varied_pattern({few}, i), few.size());
    }
  }

 private:
  std::vector<Value> stalls() const { return listed_stalls(search_.best()); }

  // A run has few resets and delays, and a series may have no more. They get several series.
  bool attempt_long_series(const StallPattern& pattern) {
    constexpr int kSeriesOfSegments = 4;
    const bool is_scarce = !pattern.is_in_place && hits_one_segment(pattern.stalls.back());
    for (int i = 0; i < (is_scarce ? kSeriesOfSegments : 1); ++i) {
      if (attempt(pattern, stalls().size() - 1)) return true;
    }
    return false;
  }

  // Tries a series of at most `count` stalls in place of the present ones.
  bool attempt(const StallPattern& pattern, size_t count) {
    if (search_.over()) return false;
    ++attempts_;
    std::vector<Value> series = repeated(pattern, count);
    while (!series.empty() && !search_.allows(with_faults(search_.best(), series))) {
      series = repeated(pattern, series.size() - 1);
    }
    if (series.empty()) return false;
    const auto is_better = [&](const Trial& trial) {
      return !has_few_stalls(search_) || trial.size.operations < search_.trial().size.operations;
    };
    if (!(pattern.is_in_place ? try_stalls(search_, series)
                              : search_.attempt_if(new_run(series), is_better))) {
      return false;
    }
    keep_needed_stalls(search_);
    return true;
  }

  // The copies have gaps, in which the other threads run undisturbed.
  std::vector<Value> repeated(const StallPattern& pattern, size_t count) const {
    constexpr Duration kLeastGap = milliseconds(20), kLongestSeries = seconds(6);
    const Duration first = time_at(pattern.stalls.front(), "at");
    const Duration period = (end_of_stall(pattern.stalls.back()) - first) * 3 / 2 + kLeastGap;
    const int64_t copies = std::min(static_cast<int64_t>(count / pattern.stalls.size()),
                                    kLongestSeries.ns / period.ns + 1);
    const Duration lead = period * (copies - 1) + Duration{11 * ms * attempts_ % period.ns};
    const Duration from =
        pattern.is_in_place ? std::max(time_at(stalls().back(), "at") - lead, start_) : start_;
    std::vector<Value> out;
    for (int64_t i = 0; i < copies; ++i) {
      for (const Value& stall : pattern.stalls) {
        const Duration at = from + period * i + time_at(stall, "at") - first;
        if (at < end_) out.emplace_back(stall).set("at", duration_value(at));
      }
    }
    return out;
  }

  // Returns a run with another seed and no other faults, which ends soon after the series. No fault
  // may precede a cluster's start-up, so its clients start later instead.
  Value new_run(const std::vector<Value>& series) const {
    constexpr Duration kWarmUp = milliseconds(100), kTimeToNotice = milliseconds(400);
    const Trial& best = search_.trial();
    const Duration lag = Duration{best.violation.time.ns} - end_of_stall(stalls().back());
    const Duration wait = best.in_liveness ? Duration{} : std::max(lag, Duration{});
    const Value end =
        duration_value(std::min(end_of_stall(series.back()) + wait + kTimeToNotice, end_));
    Value tree = with_faults(search_.best(), series);
    set_seed(tree, seed_ + attempts_);
    tree.set("duration", end);
    if (!faults_end_) return tree;
    if (best.in_liveness) tree = with_member(std::move(tree), "config", "faults_end", end);
    const Duration clients = milliseconds((start_ - kWarmUp).ns / ms);
    if (clients.ns <= 0) return tree;
    return with_member(std::move(tree), "clients", "start", duration_value(clients));
  }

  Search& search_;
  uint64_t seed_;
  Duration start_;
  std::optional<Duration> faults_end_;  // only a cluster has it
  Duration end_;
  int64_t attempts_ = 0;
};

}  // namespace

bool has_stalls(const Value& tree) {
  const std::vector<Value> rules = faults_of(tree);
  return std::any_of(rules.begin(), rules.end(), is_listed_stall);
}

OtherFailure other_failures(const Scenario& failing, const Registry& registry, const Wanted& wanted,
                            Search& search) {
  std::vector<Value> rules = faults_of(failing.tree);
  std::erase_if(rules, [](const Value& rule) {
    return rule.find("stall") == nullptr || rule.find("stall")->is(Value::Kind::object);
  });
  if (rules.empty()) return nullptr;
  for (Value& rule : rules) rule.erase("share_of_runs");
  return [&, rules](uint64_t nth) {
    Value tree = with_faults(failing.tree, rules);
    for (const char* key : {"overrides", "expect", "repro", "keep_faults"}) tree.erase(key);
    set_seed(tree, failing.seed + nth);
    const Scenario other = read_scenario(tree, failing.source, registry);
    RunResult result = prepare_run(other, registry).run();
    search.charge(1);
    for (const Violation& violation : result.violations) {
      if (!is_wanted(wanted, violation)) continue;
      std::erase_if(result.struck, [&](const auto& fault) { return fault.time > violation.time; });
      return concretise(other, result, Reactions::just_after);
    }
    return Value::object();
  };
}

void fewer_stalls(Search& search, const OtherFailure& other_failure) {
  constexpr size_t kSuspectsInPlace = 6;
  constexpr uint64_t kOtherSamples = 16;
  if (!has_stalls(search.best()) || try_stalls(search, {})) return;
  StallSeries series(search);
  keep_needed_stalls(search);
  std::vector<StallPattern> patterns = suspect_patterns(listed_stalls(search.best()));
  series.reduce(patterns);
  if (!has_few_stalls(search) && fails_without_stalls(search)) return;
  // The failure may need another fault, or the data of a long run.
  patterns.resize(std::min(patterns.size(), kSuspectsInPlace));
  for (StallPattern& pattern : patterns) pattern.is_in_place = true;
  series.reduce(patterns);
  // Other faults remain for the later passes, which need the rest of the budget.
  const bool has_only_stalls = search.trial().struck <= listed_stalls(search.best()).size();
  // This run may have needed a coincidence of many stalls, where one at another site is enough.
  for (uint64_t i = 1; other_failure && has_only_stalls && i <= kOtherSamples; ++i) {
    if (has_few_stalls(search) || search.over()) break;
    series.reduce(suspect_patterns(listed_stalls(other_failure(i))));
  }
  if (has_few_stalls(search)) series.shorten();
}

}  // namespace ordain::shrinking
