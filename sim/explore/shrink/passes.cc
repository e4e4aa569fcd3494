#include "sim/explore/shrink/passes.h"

#include <algorithm>
#include <utility>

#include "sim/explore/shrink/tree.h"

namespace ordain::shrinking {
namespace {

constexpr uint64_t kLong = 20;  // faults and operations
constexpr uint64_t kShare = 8;  // of what is left of the budget, for a pass that takes away;
constexpr uint64_t kHalf = 2;   // for others, which come when there is little to take away

// Once through these; false: the budget is used up.
bool run_once(Search& search, const std::vector<Pass>& some, uint64_t share,
              uint64_t most = ~uint64_t{0}) {
  for (const Pass& pass : some) {
    if (search.exhausted()) return false;
    search.begin_pass(pass.name, share, most);
    pass.run(search);
  }
  return !search.exhausted();
}

// Until none of them finds anything more. One that was not through goes on: what it tried is known.
bool run_out(Search& search, const std::vector<Pass>& some) {
  for (uint64_t before = 0, cut = 0, first = 1;
       first == 1 || search.improvements() != before || search.unfinished() != cut; first = 0) {
    before = search.improvements();
    cut = search.unfinished();
    if (!run_once(search, some, kShare)) return false;
  }
  return true;
}

bool is_long(const StorySize& size) { return size.faults + size.operations > kLong; }

bool as_many(const StorySize& a, const StorySize& b) {
  return a.faults == b.faults && a.operations == b.operations && a.nodes == b.nodes;
}

// Tries other seeds for a run with fewer events.
void shorter_schedule(Search& search) {
  constexpr uint64_t kSchedules = 50;
  if (search.trial().violation.kind == ViolationKind::liveness) return;
  const std::vector<Value> candidates = with_seeds(search.best(), kSchedules);
  while (search.first_of(candidates, search.trial().size.events - 1)) continue;
}

}  // namespace

const std::vector<Pass>& taking_away() {
  static const std::vector<Pass> all = {
      // Large cuts
      {"fewer groups", &fewer_groups},
      {"truncate", &truncate},
      {"drop overrides", &drop_overrides},
      {"drop faults", &drop_faults},
      {"quiet network", &quiet_network},
      {"shorter timeline", &shorter_story},
      // Who takes part
      {"patient clients", &patient_clients},
      {"fewer operations", &fewer_operations},
      {"fewer nodes", &fewer_nodes},
      // What is left, bit by bit
      {"shorter lists", &shorter_lists},
      {"earlier", &earlier},
      {"to defaults", &to_defaults},
      {"smaller numbers", &smaller_numbers},
      {"name noise", &name_noise},
  };
  return all;
}

const std::vector<Pass>& jumping() {
  static const std::vector<Pass> all = {
      {"walk", &walk},
      {"new seeds", &fresh_draws},
  };
  return all;
}

const std::vector<Pass>& making_plain() {
  static const std::vector<Pass> all = {{"plainer", &plainer}};
  return all;
}

// Plainer values come last: what will be taken away need not be made plain first. A story from
// which there was nowhere to jump is not tried again because a value of it has become plainer. From
// a long one it is worth a try before all that can go has gone bit by bit.
bool run_passes(Search& search) {
  if (!run_once(search, taking_away(), kShare)) return false;
  if (is_long(search.trial().size) && !run_once(search, jumping(), kHalf)) return false;
  std::optional<StorySize> stuck;
  for (uint64_t before = ~uint64_t{0}; search.improvements() != before;) {
    if (!run_out(search, taking_away())) return false;
    before = search.improvements();
    const StorySize& size = search.trial().size;
    if (!stuck || !as_many(*stuck, size)) {
      if (!run_once(search, jumping(), kHalf)) return false;
      if (search.improvements() != before) continue;
      stuck = size;
    }
    if (!run_once(search, making_plain(), kHalf)) return false;
  }
  return true;
}

bool run_story_passes(Search& search) {
  search.keep_seed(true);
  search.allow_longer_runs();  // without a crash, more servers send messages
  return run_out(search, {{"drop overrides", &drop_overrides},
                          {"drop faults", &drop_faults},
                          {"drop entries", &drop_entries},
                          {"quiet network", &quiet_network},
                          {"fewer operations", &fewer_operations}});
}

bool run_workload_passes(Search& search, const CountSteps& count_steps) {
  const Pass passes[] = {{"drop overrides", &drop_overrides},
                         {"drop faults", &drop_faults},
                         {"quiet network", &quiet_network},
                         {"new seeds", &shorter_schedule},
                         {"earlier", &earlier},
                         {"drop entries", &drop_entries},
                         {"fewer operations", &fewer_operations},
                         {"name noise", &name_noise}};
  const auto is_no_longer = [&](const Value& tree, const Trial& trial) {
    return count_steps(tree, trial) <= count_steps(search.best(), search.trial());
  };
  for (uint64_t before = ~uint64_t{0}; !search.exhausted();) {
    const uint64_t progress = search.improvements() + search.unfinished();
    if (std::exchange(before, progress) == progress) break;
    for (const Pass& pass : passes) {
      search.begin_pass(pass.name, kShare);
      search.restrict_pass(is_no_longer);
      pass.run(search);
    }
  }
  search.restrict_pass(nullptr);
  return !search.cut_short();
}

bool run_storm_passes(Search& search) { return run_out(search, taking_away()); }

// Operations go after nodes and clients, whose removal renumbers them. A named loss hits the same
// message as the ratio did, and can then be removed alone.
bool run_halving_passes(Search& search) {
  struct LimitedPass {
    Pass pass;
    uint64_t replays;  // in the first round; each round doubles them
  };
  const LimitedPass passes[] = {
      {{"truncate", &halve_duration}, 3},          {{"quiet network", &quiet_network}, 2},
      {{"drop faults", &drop_faults}, 7},          {{"isolate one server", &isolate_one_server}, 2},
      {{"fewer nodes", &fewer_nodes}, 5},          {{"fewer clients", &fewer_clients}, 2},
      {{"drop operations", &drop_operations}, 12}, {{"name noise", &name_noise}, 1},
      {{"drop overrides", &drop_overrides}, 6}};
  constexpr uint64_t kMostDoublings = 16;
  search.keep_seed(true);
  for (uint64_t round = 0, before = ~uint64_t{0}; !search.exhausted(); ++round) {
    const uint64_t progress = search.improvements() + search.unfinished();
    if (std::exchange(before, progress) == progress) break;
    for (const auto& [pass, replays] : passes) {
      run_once(search, {pass}, 1, replays << std::min(round, kMostDoublings));
    }
  }
  search.keep_seed(false);
  return !search.cut_short();
}

bool run_removing_passes(Search& search) {
  for (uint64_t before = ~uint64_t{0}; search.improvements() != before;) {
    if (!run_halving_passes(search)) return false;
    before = search.improvements();
    if (!run_once(search, {{"fewer nodes", &fewer_nodes}, {"quiet network", &quiet_network}}, 1)) {
      return false;
    }
  }
  return true;
}

void run_cluster_passes(Search& search) {
  constexpr uint64_t kEventsOfAPass = 60'000, kFewest = 8, kMost = 60;
  const Pass passes[] = {{"fewer groups", &fewer_groups},
                         {"truncate", &truncate},
                         {"drop faults", &drop_faults},
                         {"fewer nodes", &fewer_nodes},
                         {"shorter lists", &shorter_lists},
                         {"smaller numbers", &smaller_numbers},
                         {"fewer operations", &fewer_operations},
                         {"fewer nodes", &fewer_nodes},
                         {"to defaults", &to_defaults}};
  for (const Pass& pass : passes) {
    const uint64_t affordable = kEventsOfAPass / (search.trial().size.events + 1);
    run_once(search, {pass}, kHalf, std::clamp(affordable, kFewest, kMost));
  }
}

}  // namespace ordain::shrinking
