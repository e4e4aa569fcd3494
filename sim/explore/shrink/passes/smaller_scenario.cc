// Searches ever smaller scenarios for the same violation. A cut changes the rest of a long run, and
// so mostly loses its failure. But the bug is still there, and short runs are cheap to sample.
#include <algorithm>
#include <map>

#include "sim/explore/shrink/edits.h"
#include "sim/explore/shrink/passes.h"
#include "sim/explore/shrink/tree.h"

namespace ordain::shrinking {
namespace {

void cut_operations(Draft& draft) {
  constexpr uint64_t kDivisors[] = {2, 4, 8, 32};
  if (draft.tree.find("clients") == nullptr) return;
  const uint64_t fewer = draft.search.trial().size.operations / draft.draws.of(kDivisors) + 1;
  draft.tree.find("clients")->set("operations", count_value(fewer));
}

// A fault that waits for a late occurrence of its trigger would never strike in a short run.
void cut_occurrences(Draft& draft) {
  Value* faults = draft.tree.find("faults");
  if (faults == nullptr) return;
  for (Value& fault : faults->items) {
    const uint64_t nth = number_at(fault, "/when/nth", 1);
    if (nth > 1) fault.find("when")->set("nth", count_value(1 + draft.draws(1 + draft.draws(nth))));
  }
}

void cut_servers(Draft& draft) {
  Value before = draft.tree;
  other_servers(draft);
  // Two servers tolerate no fault, so their failures often take a detour.
  const uint64_t servers = number_at(draft.tree, "/nodes", 1);
  if (servers < 3 || servers > number_at(before, "/nodes", 1)) draft.tree = std::move(before);
}

// Clients add operations in the liveness phase, so they may need more without it.
void cut_healing(Draft& draft) {
  const Trial& trial = draft.search.trial();
  draft.tree = ending_after(std::move(draft.tree), trial.violation.time);
  // Each client gets an equal share, and one of them may have invoked all operations.
  const uint64_t enough = trial.size.operations * number_at(draft.tree, "/clients/count", 1);
  if (number_at(draft.tree, "/clients/operations", enough) < enough) {
    draft.tree.find("clients")->set("operations", count_value(enough));
  }
}

enum class RunSought : uint8_t { shorter, other_seed, without_healing };

class ScenarioSampler {
 public:
  ScenarioSampler(Search& search, const Sampling& sampling)
      : search_(search), sampling_(sampling), samples_(search.replays() << 32) {}

  // Returns whether it found a run of at most this length before its budget ran out.
  bool find_run(uint64_t longest, RunSought sought) {
    constexpr size_t kBatch = 4;
    settings_.clear();
    for (stepwise::SmallerSetting& setting : sampling_.settings(search_.best())) {
      if (search_.allows(setting.tree))
        settings_[setting.pointer].push_back(std::move(setting.tree));
    }
    const uint64_t effort = std::clamp<uint64_t>(longest / kLengthPerEffort, 1, kMostEffort);
    const uint64_t last = search_.work() + sampling_.budget * effort;
    const auto is_short = [&](const Trial& trial) { return length_of_run(trial) <= longest; };
    for (uint64_t tried = 0; tried < kMostMisses && search_.work() < last && !search_.over();
         tried += kBatch) {
      std::vector<Value> candidates;
      while (candidates.size() < kBatch) candidates.push_back(sample(sought));
      if (search_.first_where(is_short, candidates)) return true;
    }
    return false;
  }

 private:
  static constexpr uint64_t kMostMisses = 1000, kLengthPerEffort = 600, kMostEffort = 12;

  Value sample(RunSought sought) {
    constexpr uint64_t kSampledSeeds = 100'000;
    constexpr int64_t kEighths[] = {1, 2, 2, 4, 4, 6, 8, 12};
    const struct {
      void (*apply)(Draft&);
      uint64_t one_in;
    } cuts[] = {{cut_operations, 2}, {cut_servers, 4}, {fewer_keys, 3},
                {fewer_faults, 4},   {less_noise, 5},  {fewer_overrides, 2}};
    Draft draft{search_.best(), Draws(++samples_), search_};
    Value& tree = draft.tree;
    Draws& draws = draft.draws;
    if (sought == RunSought::other_seed || !draws.one_in(4))
      set_seed(tree, 1 + draws(kSampledSeeds));
    cut_occurrences(draft);
    if (sought == RunSought::without_healing) cut_healing(draft);
    const Duration duration = duration_of(tree.find("duration")).value_or(sampling_.longest);
    if (draws.one_in(2)) only_the_end(draft);
    if (duration_of(tree.find("duration")).value_or(duration) == duration) {
      // Few other runs fail as early as a short one.
      const bool is_short = length_of_run(search_.trial()) <= 2 * kLengthPerEffort;
      const int64_t stretch = sought != RunSought::shorter && is_short ? 3 : 1;
      const Duration part = milliseconds(duration.ns / ms * stretch * draws.of(kEighths) / 8 + 1);
      tree.set("duration", duration_value(std::min(part, sampling_.longest)));
    }
    for (const auto& [pointer, trees] : settings_) {
      if (draws.one_in(2)) continue;
      const Value& lower = trees[draws(1 + draws(trees.size()))];
      tree = stepwise::with_setting_of(lower, std::move(tree), pointer);
    }
    if (draws.one_in(3)) return std::move(tree);  // most of the other cuts make a failure rarer
    for (const auto& cut : cuts) {
      if (draws.one_in(cut.one_in)) cut.apply(draft);
    }
    return std::move(tree);
  }

  Search& search_;
  const Sampling& sampling_;
  uint64_t samples_;
  // By pointer: the best with each lower value that the envelope allows, the lowest first.
  std::map<std::string, std::vector<Value>> settings_;
};

}  // namespace

void smaller_scenario(Search& search, const Sampling& sampling) {
  constexpr uint64_t kShortRun = 300;
  search.begin_pass("smaller scenario", 3);
  fewer_groups(search);
  ScenarioSampler sampler(search, sampling);
  const auto length = [&] { return length_of_run(search.trial()); };
  const auto find_other = [&](RunSought sought) {
    return sampler.find_run(2 * length() + kShortRun, sought);
  };
  // A safety violation seldom needs healing, after which the step stage can remove little.
  if (search.trial().in_liveness && search.trial().violation.kind != ViolationKind::liveness) {
    find_other(RunSought::without_healing);
  }
  for (bool any = sampling.needs_other_seed;; any = false) {
    if (!search.trial().in_liveness) truncate(search);
    const bool found =
        any ? find_other(RunSought::other_seed)
            : length() > kShortRun && sampler.find_run(length() / 8 * 7, RunSought::shorter);
    if (!found) return;
  }
}

}  // namespace ordain::shrinking
