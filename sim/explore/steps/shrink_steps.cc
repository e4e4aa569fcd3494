#include "sim/explore/steps/shrink_steps.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "sim/base/error.h"
#include "sim/explore/shrink/single_group.h"
#include "sim/explore/steps/minimiser.h"
#include "sim/explore/steps/quiet_scenario.h"
#include "sim/explore/steps/random_schedule.h"
#include "sim/explore/steps/smaller_cluster.h"
#include "sim/explore/steps/smaller_settings.h"
#include "sim/explore/steps/story_actions.h"
#include "sim/fault/fault_table.h"
#include "sim/fault/message_fault.h"
#include "sim/scenario/prepared_run.h"

namespace ordain::stepwise {
namespace {

constexpr uint32_t kMostSteppedNodes = 100;  // a replay resets every link
constexpr uint64_t kWorkOfLoading = 500;     // a scenario, in steps
constexpr uint64_t kFewestReplays = 20;      // of the whole list, that the budget must allow

bool is_same_schedule(const StepList& a, const StepList& b) {
  return std::equal(a.begin(), a.end(), b.begin(), b.end(), [](const Step& x, const Step& y) {
    return x.kind == y.kind && x.node == y.node && x.from == y.from && x.type == y.type &&
           x.cause == y.cause && x.timer == y.timer;
  });
}

// A part of the search ends when the work in all reaches either limit.
struct Allowance {
  uint64_t eighths = 0;  // of the current stage's budget
  uint64_t work = ~uint64_t{0};
};

class StepShrinker {
 public:
  StepShrinker(const Scenario& original, const Scenario& failing, const Registry& registry,
               const StepTask& task)
      : original_(original),
        failing_(failing),
        registry_(registry),
        task_(task),
        recording_(record_steps(prepare_run(failing, registry).spec, failing.seed,
                                task.is_goal ? Until::healing : Until::end,
                                task.budget / kFewestReplays)),
        synchrony_(synchrony_of(failing, recording_, registry)) {}

  // A safety violation after healing often needs no healing, and is cheaper to replay without it.
  // Progress may depend on the scenario's machines, which replays do not have.
  StepResult shrink() {
    if (recording_.steps.empty()) return {};
    const bool healed = task_.is_goal || recording_.before_healing < recording_.steps.size();
    const bool done = !task_.is_goal && shrink_as(false);
    if (!done && healed && failing_.tree.find("machines") == nullptr) {
      recording_.steps.resize(recording_.before_healing);
      shrink_as(true);
    }
    retire(candidate_);
    retire(replayer_);
    return std::move(out_);
  }

 private:
  uint64_t work() const {
    return out_.work + (replayer_ ? replayer_->work() : 0) + (candidate_ ? candidate_->work() : 0);
  }

  void retire(std::unique_ptr<Replayer>& replayer) {
    if (!replayer) return;
    out_.work += replayer->work();
    out_.replays += replayer->replays();
    replayer.reset();
  }

  // Returns whether the allowance is used up, or the caller wants to stop.
  bool is_over(Allowance allowance) {
    constexpr uint64_t kBetweenQuestions = 2'000;  // steps
    if ((work() >= next_question_ || task_.replays) && !stopped_) {
      next_question_ = work() + kBetweenQuestions;
      stopped_ = task_.stop && task_.stop();
    }
    if (task_.replays && out_.replays + replayer_->replays() >= *task_.replays) return true;
    const uint64_t share = spent_ + (limit_ - spent_) / 8 * allowance.eighths;
    return stopped_ || work() >= std::min(share, allowance.work);
  }

  std::unique_ptr<Replayer> replayer_for(const Scenario& quiet) const {
    const Time horizon = std::min(Time{} + kMaxDuration, recording_.steps.back().at + seconds(2));
    ReplaySetting setting{prepare_run(quiet, registry_).spec,
                          failing_.seed,
                          {},
                          horizon,
                          task_.is_wanted,
                          {},
                          synchrony_};
    setting.spec.limits.events = std::min(setting.spec.limits.events, task_.budget);
    setting.spec.liveness.grace = task_.grace;
    auto out = std::make_unique<Replayer>(std::move(setting));
    out->free_work(frees_work_);
    return out;
  }

  void begin_stage(uint64_t limit) {
    limit_ = limit;
    spent_ = std::min(work(), limit);
    irrelevant_.clear();
  }

  // Starts from the recorded steps, and returns whether they reproduce the failure.
  bool restart(bool heals, bool frees_timers) {
    group_ = 0;
    changed_.clear();
    retire(replayer_);
    quiet_ = quiet_scenario(failing_, recording_, heals, registry_);
    replayer_ = replayer_for(quiet_);
    const std::vector<bool> punctual =
        punctual_nodes(original_, failing_, prepare_run(failing_, registry_).spec);
    const std::vector<NodeId> nodes = matching_nodes(failing_, punctual.size(), quiet_);
    if (nodes.size() != replayer_->size()) return false;
    replayer_->take_rules(link_rules(original_, failing_, recording_, registry_), punctual, nodes);
    steps_ = steps_among(recording_.steps, nodes, replayer_->groups());
    if (has_free_crashes(original_)) {
      for (Step& step : steps_) step.awaits = nullptr;
    }
    replayer_->free_timers(frees_timers && !synchrony_);
    if (reproduce()) return true;
    // Work that keeps its usual length needs no overrides, so it is freed only if it must be.
    if (synchrony_ || !replayer_->cluster().has_exact_timers()) return false;
    frees_work_ = true;
    return restart(heals, frees_timers);
  }

  // Punctual timers tie the steps together, so that few can be removed singly. The search therefore
  // first makes a sketch with free timers, and then fits the timers to it. If none fit, the sketch
  // may be a failure that correct code has too, and the search starts again without one.
  bool make_punctual(bool heals) {
    const std::vector<bool>& punctual = replayer_->setting().punctual;
    if (synchrony_ || std::find(punctual.begin(), punctual.end(), true) == punctual.end())
      return true;
    begin_stage(task_.budget / 8 * 5);
    minimise();
    begin_stage(task_.budget);
    replayer_->free_timers(false);
    const bool fits = minimiser(3).fit_timers();
    begin_stage(task_.budget);
    return fits || restart(heals, false);
  }

  // Returns whether the recorded steps reproduce the failure in this way.
  bool shrink_as(bool heals) {
    frees_work_ = false;
    if (!restart(heals, !task_.replays)) return false;
    if (!heals && replayer_->is_about_time(steps_)) return true;
    if (task_.replays) {
      out_.in_budget = minimiser(8).remove();
    } else if (!make_punctual(heals)) {
      return false;
    } else if (minimise()) {
      restore_idle_settings();
      minimiser(8).tidy();
      out_.in_budget = minimiser(8).remove();  // tidying may have made another step redundant
    }
    remove_unused_actions();
    if (!replayer_->limits().is_recovery_known(steps_)) return true;
    Timetable timetable = replayer_->timetable(steps_);
    remove_idle_overrides(timetable);
    out_.scenario = timed_scenario(quiet_, timetable, replayer_->setting().spec);
    // The steps after healing count for a safety violation, and groups keep their idle nodes.
    out_.minimal = out_.in_budget && (task_.is_goal || !heals) &&
                   (quiet_.groups.size() == 1 || involves_every_node(steps_, replayer_->size()));
    return true;
  }

  // Work takes another time than on a slow machine, so the steps may no longer fit together.
  bool reproduce() {
    constexpr uint64_t kSchedules = 16;
    if (replayer_->fails(steps_, Fallback::none)) return true;
    if (task_.replays || quiet_.liveness.on) return false;
    const StepList model = std::move(steps_);
    for (uint64_t i = 0; i < kSchedules && !is_over({1}); ++i) {
      steps_ = random_schedule(model, replayer_->size(), i);
      if (replayer_->fails(steps_, Fallback::newest)) return true;
    }
    return false;
  }

  Minimiser minimiser(uint64_t eighths) {
    return {*replayer_, steps_, [this, eighths] { return is_over({eighths}); }};
  }

  // A list that is slow to shrink may gain much more from a smaller scenario. If it stays long,
  // half of the budget is left for another run that the caller may find, and the result is false.
  bool minimise() {
    constexpr uint64_t kStallShare = 8'000;
    constexpr size_t kLong = 300;
    is_rough_ = !minimiser(1).remove();
    if (is_rough_) {
      use_smaller_scenarios();
      if (steps_.size() > kLong) is_rough_ = !minimiser(4).remove();
      if (steps_.size() > kLong && is_rough_) return false;
      removes_steps();
    }
    do {
      do {
        use_smaller_scenarios();
      } while (removes_steps());
      minimiser(6).walk(task_.budget / kStallShare);
      removes_steps();
    } while (use_smaller_scenario(0, {7}));
    return true;
  }

  bool removes_steps() {
    const size_t before = steps_.size();
    is_rough_ = !minimiser(7).remove();
    return steps_.size() < before;
  }

  void use_smaller_scenarios() {
    constexpr uint64_t kFewSchedules = 16, kManySchedules = 160;
    remove_unused_actions();  // they may name a server
    for (bool gained = true; gained;) {
      const uint64_t last = work() + task_.budget / (is_rough_ ? 16 : 8);
      gained = use_smaller_scenario(0, {7, last}) ||
               use_smaller_scenario(kFewSchedules, {4, last}) ||
               use_smaller_scenario(kManySchedules, {4, last});
    }
  }

  // Moves to a scenario with smaller settings or fewer nodes that fails in no more steps. Each is
  // tried with so many random schedules, or with the steps as they are.
  bool use_smaller_scenario(uint64_t schedules, Allowance allowance) {
    constexpr size_t kReadable = 20;
    if (is_over(allowance) || (schedules > 0 && steps_.size() - 1 <= kReadable)) return false;
    std::vector<SmallerCluster> all =
        smaller_clusters(quiet_, replayer_->groups(), replayer_->size(), steps_);
    std::erase_if(all, [&](const SmallerCluster& smaller) { return !allows_nodes(smaller); });
    const std::vector<NodeId> same = all_nodes();
    for (SmallerSetting& setting : smaller_settings(quiet_, registry_)) {
      all.push_back({std::move(setting.tree), {same}, setting.less_work ? "" : setting.pointer});
    }
    return std::any_of(all.begin(), all.end(), [&](const SmallerCluster& smaller) {
      if (is_over(allowance) || irrelevant_.contains(smaller.optional_change)) return false;
      try {
        return try_scenario(smaller, schedules, allowance);
      } catch (const InputError&) {
        return false;  // the protocol, or another setting, needs what has gone
      }
    });
  }

  // An unused entry may still be needed, for example to give a later key its number.
  void remove_unused_actions() {
    const std::vector<uint64_t> unused = unused_actions(quiet_, steps_, registry_);
    if (unused.empty() || try_without_actions(unused) || unused.size() == 1) return;
    for (const uint64_t entry : unused) {
      if (!is_over({8})) try_without_actions({entry});
    }
  }

  bool try_without_actions(const std::vector<uint64_t>& unused) {
    StepList steps = steps_;
    Scenario quiet;
    try {
      quiet = load_candidate(without_actions(quiet_, unused, steps));
    } catch (const InputError&) {
      return false;  // a setting or a mutant needs the action
    }
    std::vector<NodeId> kept = matching_nodes(quiet_, replayer_->size(), quiet);
    if (kept.size() < candidate_->size()) return false;
    kept.resize(candidate_->size());  // an operator goes with its last action
    candidate_->continue_from(*replayer_, kept);
    steps = steps_among(steps, kept, candidate_->groups());
    if (!candidate_->fails(steps, Fallback::newest) || steps.size() > steps_.size()) return false;
    accept_candidate(std::move(quiet), std::move(steps));
    return true;
  }

  Scenario load_candidate(const Value& tree) {
    retire(candidate_);
    out_.work += kWorkOfLoading;
    Scenario quiet = read_scenario(tree, failing_.source, registry_);
    candidate_ = replayer_for(quiet);
    return quiet;
  }

  void accept_candidate(Scenario quiet, StepList steps) {
    retire(replayer_);
    replayer_ = std::move(candidate_);
    quiet_ = std::move(quiet);
    steps_ = std::move(steps);
  }

  std::vector<NodeId> all_nodes() const {
    std::vector<NodeId> out(replayer_->size());
    for (uint32_t i = 0; i < out.size(); ++i) out[i] = NodeId(i);
    return out;
  }

  // A change may have been credited with steps that could have gone anyway.
  void restore_idle_settings() {
    for (const auto& [pointer, earlier] : std::exchange(changed_, {})) {
      try {
        const SmallerCluster restored{with_setting_of(earlier, quiet_.tree, pointer),
                                      {all_nodes()}};
        try_scenario(restored, 0, {8, work() + kWorkOfLoading + 1});
      } catch (const InputError&) {
        continue;  // the setting names nodes that have gone
      }
    }
  }

  // Returns the node's group in `failing_`.
  uint16_t group_of(NodeId node) const {
    return quiet_.groups.size() > 1 ? replayer_->groups().of(node) : group_;
  }

  // The envelope knows the failing scenario, so it is asked about that with the new cluster.
  bool allows_nodes(const SmallerCluster& smaller) const {
    if (smaller.kept.front().size() == replayer_->size()) return true;
    Value settings = failing_.tree;
    if (settings.find("groups") != nullptr) {
      const std::string& name = failing_.nodes[group_of(smaller.kept.front().front())].name;
      settings = shrinking::group_alone(std::move(settings), name, failing_.nodes);
    }
    for (const char* key : {"faults", "keep_faults", "overrides", "clocks"}) settings.erase(key);
    for (const char* key : {"nodes", "clients", "events", "continuation"}) {
      if (failing_.story && settings.find(key) == nullptr && key != std::string_view("nodes"))
        continue;
      const Value* value = smaller.tree.find(key);
      value != nullptr ? static_cast<void>(settings.set(key, *value)) : settings.erase(key);
    }
    if (!quiet_.liveness.on) settings.set("liveness", Value::boolean(false));
    return task_.allows(settings);
  }

  // Returns by how many the Byzantine servers, with those that crash, exceed the tolerance.
  size_t excess_faulty(const Scenario& quiet, const StepList& steps) const {
    const std::vector<NodeId> byzantine = byzantine_servers(quiet);
    if (byzantine.empty() || quiet_.groups.size() > 1) return 0;
    std::set<NodeId> faulty(byzantine.begin(), byzantine.end());
    for (const Step& step : steps) {
      if (step.kind == Step::Kind::crash && quiet.nodes.is_server(step.node))
        faulty.insert(step.node);
    }
    const size_t tolerated =
        registry_.find(quiet.group().protocol)->tolerated_byzantine(quiet.group().plan);
    return faulty.size() - std::min(faulty.size(), tolerated);
  }

  bool try_scenario(const SmallerCluster& smaller, uint64_t schedules, Allowance allowance) {
    constexpr uint64_t kMostFailures = 3;
    Scenario quiet = load_candidate(smaller.tree);
    if (excess_faulty(quiet, {}) > excess_faulty(quiet_, {})) return false;
    const auto tolerates_lies = [](const Replayer& of) {
      return of.groups()[0].tolerated_byzantine > 0;
    };
    if (!quiet.faults.empty() && tolerates_lies(*replayer_) && !tolerates_lies(*candidate_))
      return false;
    if (smaller.kept.front().size() != candidate_->size()) return false;
    // A rough list loses a few steps under any setting.
    const size_t gain = smaller.optional_change.empty() ? 0 : is_rough_ ? steps_.size() / 4 : 1;
    const uint64_t tries = schedules > 0 ? schedules : smaller.kept.size();
    for (uint64_t i = 0, failures = 0; i < tries && failures < kMostFailures; ++i) {
      if (is_over(allowance)) break;
      const std::vector<NodeId>& kept = smaller.kept[i % smaller.kept.size()];
      candidate_->continue_from(*replayer_, kept);
      StepList steps = steps_among(steps_, kept, candidate_->groups());
      if (excess_faulty(quiet, steps) > excess_faulty(quiet_, steps_)) continue;
      if (schedules > 0) {
        steps = random_schedule(steps, candidate_->size(), i == 0 ? 0 : ++schedules_);
      }
      if (!candidate_->fails(steps, Fallback::newest)) continue;
      ++failures;
      if (!shorten(steps, steps_.size() - gain, allowance)) {
        const bool same = schedules == 0 && steps.size() == steps_.size();
        if (same && gain > 0 && !is_rough_) irrelevant_.insert(smaller.optional_change);
        continue;
      }
      group_ = group_of(kept.front());
      if (quiet.groups.size() < quiet_.groups.size()) changed_.clear();
      if (!smaller.optional_change.empty()) changed_.emplace(smaller.optional_change, quiet_.tree);
      accept_candidate(std::move(quiet), std::move(steps));
      return true;
    }
    return false;
  }

  // Removes steps of a list that fails on the candidate, and returns whether it gets short enough.
  // It gives up soon on a list that is no longer than the best, and so has little to spare.
  bool shorten(StepList& steps, size_t longest, Allowance allowance) {
    constexpr uint64_t kReplays = 60;
    const bool is_close = steps.size() <= steps_.size();
    const uint64_t last = candidate_->replays() + kReplays;
    Minimiser(*candidate_, steps, [&] {
      return steps.size() <= longest || (is_close && candidate_->replays() >= last) ||
             is_over(allowance);
    }).remove();
    return steps.size() <= longest;
  }

  // Removes each override without which the timed run takes the same steps and still fails.
  void remove_idle_overrides(Timetable& timetable) {
    constexpr size_t kMostTried = 200;
    const ReplaySetting& setting = replayer_->setting();
    if (timetable.overrides.size() > kMostTried || task_.replays) return;
    const auto schedule = [&](const RunSpec& spec) {
      return record_steps(spec, setting.seed, Until::healing, recording_.steps.size()).steps;
    };
    const StepList wanted = schedule(with_timetable(setting.spec, timetable));
    for (const auto& [site, value] : Overrides(timetable.overrides)) {
      if (is_over({8})) return;
      timetable.overrides.erase(site);
      const RunSpec spec = with_timetable(setting.spec, timetable);
      bool idle = is_same_schedule(schedule(spec), wanted);
      out_.work += wanted.size();
      if (idle) {
        const RunResult result = run(spec, setting.seed);
        out_.work += result.events / 4;
        idle = std::any_of(result.violations.begin(), result.violations.end(), task_.is_wanted);
      }
      if (!idle) timetable.overrides[site] = value;
    }
  }

  const Scenario& original_;
  const Scenario& failing_;
  const Registry& registry_;
  const StepTask& task_;
  Recording recording_;
  std::optional<Synchrony> synchrony_;
  Scenario quiet_;
  std::unique_ptr<Replayer> replayer_;    // of quiet_
  std::unique_ptr<Replayer> candidate_;   // of the smaller scenario that is being tried
  uint64_t schedules_ = 0;                // random ones so far
  uint16_t group_ = 0;                    // of `failing_`, once quiet_ has no other
  std::set<std::string> irrelevant_;      // settings with whose change the steps were the same
  std::map<std::string, Value> changed_;  // settings, each with the scenario before its change
  StepList steps_;
  bool is_rough_ = false;  // the latest removal of steps did not come to its end
  StepResult out_;
  uint64_t next_question_ = 0;
  uint64_t spent_ = 0, limit_ = task_.budget;  // the work before and after the current stage
  bool stopped_ = false;
  bool frees_work_ = false;
};

}  // namespace

bool may_shrink_steps(const Scenario& scenario, const Registry& registry,
                      const std::string& property) {
  for (const ScenarioGroup& group : scenario.groups) {
    // Most steps come back when they are due, which wastes the few replays that programs get.
    if (registry.find(group.protocol)->runs_programs && depends_on_timing(scenario, registry)) {
      return false;
    }
  }
  return timed_properties(scenario, registry).count(property) == 0;
}

StepResult shrink_steps(const Scenario& original, const Scenario& failing, const Registry& registry,
                        const StepTask& task) {
  const Group& last = failing.nodes[failing.nodes.size() - 1];
  if (!failing.swarm.empty() || last.first + last.servers + last.clients > kMostSteppedNodes) {
    return {};
  }
  // A step cannot be a kill, and a crash in its place would be a harsher fault.
  const auto has_no_step = [](const FaultRule& rule) {
    const FaultRow& row = row_of(rule.action);
    return row.crashes_node() && !row.cuts_power();
  };
  const std::vector<FaultRule> rules = every_rule_of(failing);
  if (std::any_of(rules.begin(), rules.end(), has_no_step)) return {};
  try {
    return StepShrinker(original, failing, registry, task).shrink();
  } catch (const InputError&) {
    return {};  // the protocol refuses a scenario without the original's network or disks
  }
}

uint64_t count_steps(const Scenario& scenario, const Registry& registry, bool is_goal) {
  const RunSpec spec = prepare_run(scenario, registry).spec;
  return record_steps(spec, scenario.seed, is_goal ? Until::healing : Until::end, 0).count;
}

}  // namespace ordain::stepwise
