// The passes for real servers, whose replays take seconds. Any change alters the rest of such a
// run, and the clients choose their own operations. So these passes only remove faults and clients,
// move or repeat faults, try other seeds, start the clients late, and end the run early.
#include <algorithm>
#include <map>
#include <set>

#include "sim/explore/shrink/noise.h"
#include "sim/explore/shrink/passes.h"
#include "sim/explore/shrink/tree.h"

namespace ordain::shrinking {
namespace {

constexpr uint64_t kManyOperations = 60;

Duration first_fault_of(const Search& search) {
  const std::vector<Value>& faults = faults_of(search.start());
  return faults.empty() ? Duration{} : time_at(faults.front(), "at");
}

// Clients may wait for their time limit before the final reads, so it moves too.
Value healing_at(Value tree, Duration time) {
  tree.set("duration", duration_value(time));
  return with_member(std::move(tree), "config", "faults_end", duration_value(time));
}

// This makes all further replays cheaper, so it is outside the budget.
void end_after_violation(Search& search, Duration slack) {
  const Time violated = search.trial().violation.time;
  const Duration duration = time_at(search.best(), "duration");
  if (violated.ns >= duration.ns || search.is_stopped()) return;
  Value tree = ending_after(search.best(), std::min(violated + slack, Time{duration.ns - ms}));
  std::vector<Value> faults = faults_of(tree);
  std::erase_if(faults, [&](const Value& fault) { return time_at(fault, "at").ns > violated.ns; });
  search.insist(with_faults(std::move(tree), std::move(faults)));
}

bool is_long_before_healing(const Search& search) {
  return search.trial().size.operations > kManyOperations &&
         search.trial().violation.time.ns < time_at(search.best(), "duration").ns;
}

// Returns the fault's keys, apart from those that only place it.
std::string kind_of_listed_fault(Value fault) {
  for (const char* key : {"at", "for", "crash_point", "loss_seed", "name", "id"}) fault.erase(key);
  std::string out;
  for (const auto& key : fault.keys) out += key.name;
  return out;
}

// Returns the last fault of each action and target, with the most frequent ones first. It omits
// stalls, which have their own series (fewer_stalls.cc).
std::vector<Value> most_frequent_faults(const Value& tree) {
  const auto site_of = [](Value fault) {
    for (const char* key : {"at", "for", "loss_seed"}) fault.erase(key);
    return write_value_inline(fault);
  };
  const std::vector<Value>& all = faults_of(tree);
  std::map<std::string, int> counts;
  std::vector<Value> out;
  for (size_t i = all.size(); i-- > 0;) {
    Value fault = all[i];
    if (time_at(fault, "at").ns == 0 || time_at(fault, "for").ns == 0 ||
        fault.find("stall") != nullptr) {
      continue;
    }
    for (const char* key : {"crash_point", "name", "id"}) fault.erase(key);
    if (++counts[site_of(fault)] == 1) out.push_back(std::move(fault));
  }
  std::stable_sort(out.begin(), out.end(), [&](const Value& a, const Value& b) {
    return counts.at(site_of(a)) > counts.at(site_of(b));
  });
  return out;
}

// The original run had a fault at `start`, so the servers were meant to be up by then.
void start_faults_at(Search& search, Duration start) {
  std::vector<Value> faults = faults_of(search.best());
  if (faults.empty()) return;
  const Duration shift = time_at(faults.front(), "at") - start;
  if (shift < seconds(1)) return;
  for (Value& fault : faults) {
    if (time_at(fault, "at") < shift) return;  // it waits for a fact
    fault.set("at", duration_value(time_at(fault, "at") - shift));
  }
  const Duration duration = time_at(search.best(), "duration") - shift;
  Value tree = with_faults(search.best(), std::move(faults));
  tree.set("duration", duration_value(duration));
  search.attempt(search.trial().in_liveness ? healing_at(tree, duration) : tree);
}

}  // namespace

// With other faults, the violation may come a little later.
void end_soon_after_violation(Search& search) { end_after_violation(search, seconds(2)); }

void end_at_violation(Search& search) { end_after_violation(search, {}); }

void quiet_links_at_once(Search& search) {
  if (const auto quiet = without_noise(search.best(), noise_kinds())) search.attempt(*quiet);
}

// Tries the last fault of each kind alone, at the start of a short run. These replays are cheap,
// and a success makes all further ones so.
void try_short_runs(Search& search) {
  constexpr size_t kMostKinds = 3;
  constexpr Duration kLongestFault = seconds(3), kAftermath = seconds(2);
  if (!is_long_before_healing(search)) return;
  const Duration start =
      duration_of(search.best().at_pointer("/config/aim_from")).value_or(first_fault_of(search));
  const std::vector<Value>& all = faults_of(search.best());
  std::set<std::string> kinds;
  std::vector<Value> candidates;
  for (size_t i = all.size(); i-- > 0 && candidates.size() < kMostKinds;) {
    Value fault = all[i];
    if (time_at(fault, "at") <= start || !kinds.insert(kind_of_listed_fault(fault)).second)
      continue;
    fault.set("at", duration_value(start));
    const Time end = Time{start.ns} + std::min(time_at(fault, "for"), kLongestFault) + kAftermath;
    candidates.push_back(ending_after(with_faults(search.best(), {fault}),
                                      std::min(end, search.trial().violation.time)));
  }
  if (search.first_of(candidates)) end_after_violation(search, {});
}

// A system often gets stuck when a fault interrupts its recovery from an earlier one. Removing any
// fault moves that window, so this pass tries new, short runs: one fault alone, and then repeated
// after the usual delays of a retry.
void try_fault_bursts(Search& search) {
  constexpr size_t kBurstLength = 3, kMostSuspects = 2, kBurstSeeds = 4;
  if (search.trial().violation.property != "recovers" ||
      faults_of(search.best()).size() <= kBurstLength) {
    return;
  }
  std::vector<Value> candidates;
  Value base = search.best();
  const auto add_burst = [&](const Value& fault, size_t count, Duration gap) {
    std::vector<Value> burst(count, fault);
    Duration next = first_fault_of(search);
    for (Value& copy : burst) {
      copy.set("at", duration_value(next));
      next = next + time_at(fault, "for") + gap;
    }
    const Duration end = milliseconds((next - gap).ns / ms + 1);
    if (end <= time_at(base, "duration"))
      candidates.push_back(healing_at(with_faults(base, std::move(burst)), end));
  };
  const auto add_bursts = [&](const Value& fault) {
    for (const Duration gap : {milliseconds(500), seconds(1), seconds(2), seconds(4)}) {
      add_burst(fault, kBurstLength, gap);
    }
  };
  const std::vector<Value> suspects = most_frequent_faults(base);
  for (size_t i = 0; i < std::min(suspects.size(), kMostSuspects); ++i) {
    add_burst(suspects[i], 1, {});
    add_bursts(suspects[i]);
  }
  // The right burst fails only in some schedules, and seeds that share a boot tend to agree.
  const uint64_t stride = number_at(base, "/config/seeds_per_boot", 1);
  for (size_t i = 0; i < kBurstSeeds && !suspects.empty(); ++i) {
    set_seed(base, seed_of(base) + stride);
    add_bursts(suspects.front());
  }
  search.first_of(candidates);
}

// No fault may move before the original run's first one, but the clients may start closer to it.
void start_clients_later(Search& search) {
  if (faults_of(search.best()).empty() || !is_long_before_healing(search)) return;
  const int64_t fault_ms = time_at(faults_of(search.best()).front(), "at").ns / ms;
  const Duration old = duration_of(search.best().at_pointer("/clients/start")).value_or(Duration{});
  const auto is_shorter = [&](const Trial& trial) {
    return trial.size.operations < search.trial().size.operations;
  };
  for (const int64_t lead_ms : {250, 500, 750, 1000, 1500, 2000}) {
    const Duration start = milliseconds(fault_ms - lead_ms);
    if (start <= old) return;
    Value tree = with_member(search.best(), "clients", "start", duration_value(start));
    if (search.attempt_if(std::move(tree), is_shorter)) return;
  }
}

// A race occurs at a random moment, which is earlier with some other seed.
void try_other_seeds(Search& search) {
  constexpr uint64_t kOtherSeeds = 12;
  // A failure that needs several faults rarely recurs in another schedule.
  if (faults_of(search.best()).size() > 1) return;
  const uint64_t first = seed_of(search.best());
  for (uint64_t i = 1; i <= kOtherSeeds && is_long_before_healing(search); ++i) {
    Value tree = search.best();
    set_seed(tree, first + i);
    const Time violated = search.trial().violation.time;
    const auto is_earlier = [&](const Trial& trial) { return trial.violation.time < violated; };
    if (search.attempt_if(std::move(tree), is_earlier)) end_after_violation(search, {});
  }
}

void start_faults_sooner(Search& search) { start_faults_at(search, first_fault_of(search)); }

// For a violation that only the final reads show.
void end_with_faults(Search& search) {
  const Duration duration = time_at(search.best(), "duration");
  if (search.trial().violation.time.ns < duration.ns) return;
  Duration end = faults_of(search.best()).empty() ? duration / 4 : Duration{};
  for (const Value& fault : faults_of(search.best())) {
    end = std::max(end, time_at(fault, "at") + time_at(fault, "for"));
  }
  // A stall or a crash point takes effect only when the program reaches it, which is after "at".
  for (const Duration wait : {Duration{}, milliseconds(250), seconds(1)}) {
    if (end + wait + seconds(1) >= duration) return;
    if (search.attempt(healing_at(search.best(), Duration{end.ns / ms * ms + ms} + wait))) return;
  }
}

// A fault may have to hit a short window, which also occurs early in the run.
void try_other_moments(Search& search) {
  constexpr int64_t kMoments = 24;
  for (int64_t i = 1; i <= kMoments && search.trial().size.operations > kReadableSteps; ++i) {
    const uint64_t before = search.improvements();
    start_faults_at(search, first_fault_of(search) + milliseconds(7 * i * i));
    if (search.improvements() != before) return end_with_faults(search);
  }
}

}  // namespace ordain::shrinking
