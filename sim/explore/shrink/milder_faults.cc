#include "sim/explore/shrink/milder_faults.h"

#include <algorithm>
#include <array>

#include "sim/base/quirks/program_host.h"
#include "sim/disk/disk_effect.h"
#include "sim/explore/shrink/budget.h"
#include "sim/explore/shrink/early_responses.h"
#include "sim/explore/shrink/tree.h"
#include "sim/scenario/faults/fault_key.h"
#include "sim/scenario/faults/named_faults.h"

namespace ordain::shrinking {
namespace {

constexpr size_t kEveryStop = SIZE_MAX;

// Counts a fault of a kind that covers several words of --nemesis under its own word.
void count_nemesis_word(NeededFault kind, const Action& action, FaultNeeds& out) {
  const bool has_settings = kind == NeededFault::disk_fault || kind == NeededFault::damaged_file;
  if (!has_settings && kind != NeededFault::message_fault) return;
  for (const NamedFault& row : named_faults()) {
    if (!row.applies_to(TestSubject::cluster) || (row.matches != nullptr) != has_settings) continue;
    if (!row.is_injected_by(action)) continue;
    ++out.nemesis_words[kind][std::string(row.name)];
    return;
  }
}

// Requires the run's trace.
bool ends_with_kill(const StruckFault& stop, const RunResult& result) {
  return std::any_of(result.trace.begin(), result.trace.end(), [&](const TraceEvent& event) {
    return event.kind == EventKind::crash && event.note && event.note->caller.valid() &&
           event.note->strike == stop.id.packed();
  });
}

// Counts the faults that precede the violation.
FaultNeeds count_needed_faults(const Value& tree, const RunResult& result, Time violated) {
  FaultNeeds out;
  for (const StruckFault& fault : result.struck) {
    std::optional<NeededFault> kind = row_of(fault.action).needed_as;
    if (!kind || !fault.changed || fault.time > violated) continue;
    if (kind == NeededFault::clean_restart && ends_with_kill(fault, result))
      kind = NeededFault::forced_stop;
    ++out.faults[*kind];
    count_nemesis_word(*kind, fault.action, out);
    if (*kind <= NeededFault::clean_restart)
      out.servers_at_once = std::max<uint64_t>(out.servers_at_once, fault.nodes.size());
    const auto* stop = fault.action.as<faults::Crash>();
    if (stop == nullptr || !stop->damage) continue;
    ++out.faults[NeededFault::damaged_file];
    count_nemesis_word(NeededFault::damaged_file, fault.action, out);
  }
  // Settings and overrides cause these without a fault rule.
  const auto add = [&](NeededFault kind, uint64_t times) {
    return times > 0 && out.faults.try_emplace(kind, times).second;
  };
  if (add(NeededFault::message_fault, result.messages.lost + result.messages.duplicated)) {
    auto& words = out.nemesis_words[NeededFault::message_fault];
    if (result.messages.lost > 0) words["loss"] = result.messages.lost;
    if (result.messages.duplicated > 0) words["duplicate"] = result.messages.duplicated;
  }
  for (const char* name : {kDiskError, kStuckWrite, "lying_fsync", "bit_rot", "read_error"})
    add(NeededFault::disk_fault, count_of_effect(result.faults, name));
  add(NeededFault::clock_skew, tree.find("clocks") != nullptr ? 1 : 0);
  return out;
}

bool is_stop_rule(const Value& fault) {
  const FaultRow* row = fault_row_in(fault);
  return row != nullptr && row->crashes_node();
}

// Turns power losses and kills into `action`: all of them, or the one at `place`.
Value with_stops_as(const std::string& action, Value tree, size_t place = kEveryStop) {
  std::vector<Value> faults = faults_of(tree);
  for (size_t i = 0; i < faults.size(); ++i) {
    Value& fault = faults[i];
    if (!is_stop_rule(fault) || (place != kEveryStop && place != i)) continue;
    for (auto& key : fault.keys) {
      if (find_fault_row(key.name) != nullptr) key.name = action;
    }
    fault.erase("loss_seed");
    if (action == "kill" || fault.find("crash_point") == nullptr) continue;
    fault.erase("crash_point");
    tree = with_member(std::move(tree), "config", "crash_points", Value::boolean(true));
  }
  return with_faults(std::move(tree), std::move(faults));
}

// A cluster's clients begin their final reads at "faults_end".
Value with_faults_until(Value tree, Duration end) {
  tree.set("duration", duration_value(end));
  if (tree.at_pointer("/config/faults_end") == nullptr) return tree;
  return with_member(std::move(tree), "config", "faults_end", duration_value(end));
}

template <class Enum>
Value with_config_choice(Value tree, const std::string& key, Enum choice) {
  return with_member(std::move(tree), "config", key, Value::string(std::string(enum_name(choice))));
}

Wanted with_full_wait(Wanted wanted) {
  wanted.short_wait.reset();
  return wanted;
}

class MilderFaults {
 public:
  MilderFaults(const Registry& registry, const Wanted& wanted, Search& search)
      : judge_(judge_of(registry, wanted)),
        full_judge_(judge_of(registry, with_full_wait(wanted))),
        search_(search),
        scenario_(read_scenario(search.best(), "the shrunk run", registry)),
        may_stop_cleanly_(scenario_.nodes.is_cluster_file() && !wanted.is_goal),
        has_kept_faults_(!wanted.kept_faults.empty()) {}

  FaultNeeds find(bool is_minimal) {
    Value exact_clocks = search_.best();
    exact_clocks.erase("clocks");
    adopt(exact_clocks);
    soften_stops(is_minimal);
    FaultNeeds out = needs_of(search_.best(), search_.trial());
    if (out.faults.contains(NeededFault::power_loss)) soften_power_losses(out);
    const bool has_one_stop = out.faults.size() == 1 && out.faults.begin()->second == 1 &&
                              out.faults.begin()->first <= NeededFault::clean_restart;
    out.is_upper_bound =
        !out.faults.empty() && (is_cut_short_ || has_kept_faults_ || !(is_minimal || has_one_stop));
    return out;
  }

 private:
  struct Recurrence {
    Value tree;
    Trial trial;
  };

  FaultNeeds needs_of(const Value& tree, const Trial& trial) const {
    const RunOptions options{.record_trace = scenario_.nodes.is_cluster_file()};
    return count_needed_faults(tree, judge_.run(tree, options), trial.violation.time);
  }

  bool is_out_of_time() {
    return is_cut_short_ = is_cut_short_ || search_.is_stopped() || search_.time_left().ns <= 0;
  }

  // The best run may end directly after its violation, which another fault may delay.
  std::optional<Recurrence> recurrence(Value tree) {
    if (is_out_of_time()) return std::nullopt;
    const bool is_truncated = !search_.trial().in_liveness && tree.find("events") == nullptr;
    if (is_truncated) tree = ending_after(tree, Time{} + time_at(tree, "duration") + seconds(2));
    Trial trial = judge_.try_out(tree, UINT64_MAX);
    if (is_truncated && trial.ending == Ending::same) {
      tree = ending_after(tree, trial.violation.time);
      trial = judge_.try_out(tree, UINT64_MAX);
    }
    if (trial.ending != Ending::same || !trial.allowed) return std::nullopt;
    if (judge_.confirms && !judge_.confirms(tree, trial)) return std::nullopt;
    return Recurrence{std::move(tree), std::move(trial)};
  }

  bool adopt(std::optional<Recurrence> found) {
    if (found) search_.restart(judge_, std::move(found->tree), std::move(found->trial));
    return found.has_value();
  }
  bool is_new(const Value& tree) const {
    return write_value_inline(tree) != write_value_inline(search_.best());
  }
  bool adopt(const Value& tree) { return is_new(tree) && adopt(recurrence(tree)); }

  void soften_stops(bool is_minimal) {
    constexpr size_t kMostSingleTrials = 4;
    std::vector<Value> others = faults_of(search_.best());
    const size_t stops = std::erase_if(others, is_stop_rule);
    if (stops == 0 || (!is_minimal && adopt(with_faults(search_.best(), others)))) return;
    if (stop_cleanly(kEveryStop)) return;
    adopt(with_stops_as("kill", search_.best()));
    if (stops > kMostSingleTrials) return;
    for (size_t i = 0; stops > 1 && i < faults_of(search_.best()).size(); ++i) {
      if (!stop_cleanly(i)) adopt(with_stops_as("kill", search_.best(), i));
    }
    const Value killed = with_stops_as("kill", search_.best());
    if (!is_new(killed) || (stops == 1 && kill_after_early_response(killed))) return;
    kill_at_later_call();
  }

  bool stop_cleanly(size_t place) {
    const Value tree = with_stops_as("terminate", search_.best(), place);
    if (!may_stop_cleanly_ || !is_new(tree)) return false;
    std::optional<Recurrence> clean = recurrence(tree);
    return clean &&
           !needs_of(clean->tree, clean->trial).faults.contains(NeededFault::forced_stop) &&
           adopt(std::move(clean));
  }

  // A power loss may only have undone the last calls of an update. A kill inside the next update
  // then leaves the same state. This tries its first long write, and then each of its calls.
  void kill_at_later_call() {
    constexpr Duration kLongestWait = milliseconds(500);
    constexpr uint64_t kMostCalls = 8;
    const auto is_power_loss = [](const Value& fault) { return fault.find("crash") != nullptr; };
    std::vector<Value> faults = faults_of(search_.best());
    if (std::count_if(faults.begin(), faults.end(), is_power_loss) != 1) return;
    const auto place = std::find_if(faults.begin(), faults.end(), is_power_loss) - faults.begin();
    const Value killed = with_stops_as("kill", search_.best());
    const Duration end = time_at(killed, "duration") + kLongestWait;
    faults = faults_of(killed);
    for (uint64_t nth = 0; nth < affordable_trials(kMostCalls + 1); ++nth) {
      Value point = Value::object().with("within", duration_value(kLongestWait));
      if (nth == 0) point.set("tearable", Value::boolean(true));
      if (nth == 0) point.set("kept_pages", Value::number(int64_t{1}));
      point.set("nth", Value::number(std::max<int64_t>(static_cast<int64_t>(nth), 1)));
      faults.at(place).set("crash_point", std::move(point));
      if (adopt(with_faults_until(with_faults(killed, faults), end))) return;
    }
  }

  uint64_t affordable_trials(uint64_t most) const {
    constexpr uint64_t kFewest = 4, kSearches = 6;
    return std::clamp<uint64_t>(kProgramWork / kSearches / (search_.trial().work + 1), kFewest,
                                most);
  }

  // A power loss may have hit between a write and its sync, although the server sometimes responds
  // even before the write. This looks for such a moment in longer runs without the fault.
  bool kill_after_early_response(const Value& killed) {
    constexpr uint64_t kSeeds = 3;
    constexpr size_t kMostMoments = 3;
    if (search_.trial().violation.claim.observation.empty()) return false;
    std::vector<Value> others = faults_of(killed);
    Value kill = *std::find_if(others.begin(), others.end(), is_stop_rule);
    if (kill.find("at") == nullptr) return false;
    kill.erase("crash_point");
    std::erase_if(others, is_stop_rule);
    const Duration duration = time_at(killed, "duration");
    const Duration aftermath = std::max(duration - time_at(kill, "at"), milliseconds(1));
    Value probe =
        with_member(with_faults(killed, others), "config", "crash_points", Value::boolean(true));
    probe = with_faults_until(std::move(probe), duration + seconds(3));
    others.push_back(kill);
    for (uint64_t i = 0; i < kSeeds && !is_out_of_time(); ++i) {
      set_seed(probe, seed_of(killed) + i);
      const Value cut = ending_after(probe, Time{} + duration + seconds(3));
      std::vector<Time> moments =
          early_responses(judge_.run(cut, {.record_trace = true}).trace, scenario_.nodes);
      moments.resize(std::min(moments.size(), kMostMoments));
      for (const Time moment : moments) {
        const Duration at = Duration{moment.ns} + microseconds(1);
        others.back().set("at", duration_value(at));
        if (adopt(with_faults_until(with_faults(probe, others), at + aftermath))) return true;
      }
    }
    return false;
  }

  // Under other rules, a power loss's seed tears the writes elsewhere. Seed 1 drops all of them.
  std::optional<Recurrence> with_some_loss_seed(const Value& tree) {
    constexpr std::array<int64_t, 16> kSeeds{1,  3,  4,  5,  9,  10, 11, 15,
                                             16, 17, 21, 22, 23, 27, 28, 29};
    const uint64_t seeds = affordable_trials(kSeeds.size());
    std::optional<Recurrence> found = recurrence(tree);
    for (uint64_t i = 0; i < seeds && !found; ++i) {
      std::vector<Value> faults = faults_of(tree);
      for (Value& fault : faults) {
        if (fault.find("crash") != nullptr) fault.set("loss_seed", Value::number(kSeeds.at(i)));
      }
      found = recurrence(with_faults(tree, std::move(faults)));
    }
    return found;
  }

  void soften_power_losses(FaultNeeds& needs) {
    if (scenario_.rules().has(quirk::syncs_commit_everything)) return;
    const std::vector<PowerLoss> first = search_.replay({}).power_losses;
    if (first.empty()) return;  // no server restarts, so the disk does not matter
    const FileSystem own = first.front().file_system;
    needs.file_systems = {own};
    if (own == FileSystem::only_synced) return;
    const bool is_usual = own == FileSystem::ext4 || own == FileSystem::xfs;
    const Value start = search_.best();
    for (const TearUnit unit : {TearUnit::write, TearUnit::page, TearUnit::sector}) {
      const Value tree =
          unit == TearUnit::sector ? start : with_config_choice(start, "tear_unit", unit);
      if (adopt_mildest(tree, unit, {FileSystem::ext4, FileSystem::xfs}, needs)) return;
      if (!is_usual && adopt_mildest(tree, unit, {own}, needs)) return;
    }
    needs.tear = NeededTear::sector;  // the time has ended
  }

  // Adopts the run with the mildest tear, and names only the file systems that fail with this tear.
  bool adopt_mildest(const Value& tree, TearUnit unit, std::initializer_list<FileSystem> systems,
                     FaultNeeds& needs) {
    bool has_adopted = false;
    for (const FileSystem system : systems) {
      const std::optional<Recurrence> found =
          with_some_loss_seed(with_config_choice(tree, "file_system", system));
      if (!found) continue;
      const NeededTear tear = unit == TearUnit::write     ? NeededTear::none
                              : unit == TearUnit::sector  ? NeededTear::sector
                              : leaves_zeros(found->tree) ? NeededTear::zeros
                                                          : NeededTear::page;
      if (!has_adopted || tear < needs.tear) {
        has_adopted = adopt(found);
        needs = needs_of(found->tree, found->trial);
        needs.tear = tear;
        needs.file_systems = {system};
      } else if (tear == needs.tear &&
                 full_judge_.try_out(found->tree, UINT64_MAX).ending == Ending::same) {
        needs.file_systems.push_back(system);
      }
    }
    return has_adopted;
  }

  bool leaves_zeros(const Value& tree) const {
    std::set<LostBytes> kinds;
    for (const PowerLoss& loss : judge_.run(tree, {}).power_losses) {
      for (const FileLoss& file : loss.files) {
        for (const LostRange& range : file.ranges) kinds.insert(range.kind);
      }
    }
    return kinds.contains(LostBytes::zeros) && !kinds.contains(LostBytes::earlier);
  }

  Judge judge_, full_judge_;
  Search& search_;
  Scenario scenario_;
  bool may_stop_cleanly_, has_kept_faults_;
  bool is_cut_short_ = false;
};

}  // namespace

std::shared_ptr<const FaultNeeds> find_milder_faults(const Registry& registry, const Wanted& wanted,
                                                     bool is_minimal, Search& search) {
  if (!wanted.of_programs) return nullptr;
  return std::make_shared<const FaultNeeds>(
      MilderFaults(registry, wanted, search).find(is_minimal));
}

}  // namespace ordain::shrinking
