#include "sim/explore/steps/shrink_steps.h"

#include <algorithm>

#include "sim/base/error.h"
#include "sim/explore/steps/minimiser.h"
#include "sim/explore/steps/quiet_scenario.h"
#include "sim/explore/steps/smaller_cluster.h"
#include "sim/scenario/prepared_run.h"

namespace ordain::stepwise {
namespace {

constexpr uint32_t kMostSteppedNodes = 100;  // a replay resets every link
constexpr uint64_t kFewestReplays = 20;      // of the whole list, that the budget must allow

bool is_same_schedule(const StepList& a, const StepList& b) {
  return std::equal(a.begin(), a.end(), b.begin(), b.end(), [](const Step& x, const Step& y) {
    return x.kind == y.kind && x.node == y.node && x.from == y.from && x.type == y.type &&
           x.cause == y.cause && x.timer == y.timer;
  });
}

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
                                task.budget / kFewestReplays)) {}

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
    out_.work = work();
    return std::move(out_);
  }

 private:
  uint64_t work() const { return out_.work + (replayer_ ? replayer_->work() : 0); }

  bool is_over(uint64_t budget) {
    constexpr uint64_t kBetweenQuestions = 2'000;  // steps
    if (work() >= next_question_ && !stopped_) {
      next_question_ = work() + kBetweenQuestions;
      stopped_ = task_.stop && task_.stop();
    }
    return stopped_ || work() >= budget;
  }

  std::unique_ptr<Replayer> replayer_for(const Scenario& quiet,
                                         std::vector<LinkRules> links) const {
    const Time horizon = std::min(Time{} + kMaxDuration, recording_.steps.back().at + seconds(2));
    ReplaySetting setting{prepare_run(quiet, registry_).spec, failing_.seed, std::move(links),
                          horizon, task_.is_wanted};
    setting.spec.limits.events = std::min(setting.spec.limits.events, task_.budget);
    return std::make_unique<Replayer>(std::move(setting));
  }

  void use(Scenario quiet, std::unique_ptr<Replayer> replayer, StepList steps) {
    out_.work = work();
    quiet_ = std::move(quiet);
    replayer_ = std::move(replayer);
    steps_ = std::move(steps);
  }

  // Returns whether the recorded steps reproduce the failure in this way.
  bool shrink_as(bool heals) {
    const Scenario quiet = quiet_scenario(failing_, recording_, heals, registry_);
    use(quiet, replayer_for(quiet, link_rules(original_, failing_, recording_, registry_)),
        recording_.steps);
    if (has_free_crashes(original_)) {
      for (Step& step : steps_) step.awaits = nullptr;
    }
    if (!replayer_->fails(steps_, Fallback::none)) return false;
    if (!heals && replayer_->is_about_time(steps_)) return true;
    minimise();
    if (!replayer_->limits().is_recovery_known(steps_)) return true;
    Timetable timetable = replayer_->timetable(steps_);
    remove_idle_overrides(timetable);
    out_.scenario = timed_scenario(quiet_, timetable, replayer_->setting().spec);
    return true;
  }

  // Returns a minimiser that may work until so many eighths of the budget are used.
  Minimiser minimiser(uint64_t eighths) {
    return {*replayer_, steps_, [this, eighths] { return is_over(task_.budget / 8 * eighths); }};
  }

  void minimise() {
    constexpr uint64_t kPatienceShare = 20'000;
    do {
      do {
        out_.minimal = minimiser(7).remove();
      } while (use_smaller_cluster());
      minimiser(6).walk(task_.budget / kPatienceShare);
      out_.minimal = minimiser(7).remove();
    } while (use_smaller_cluster());
    minimiser(8).tidy();
  }

  bool use_smaller_cluster() {
    if (is_over(task_.budget / 8 * 7)) return false;
    for (const SmallerCluster& smaller : smaller_clusters(quiet_, replayer_->size(), steps_)) {
      try {
        if (try_cluster(smaller)) return true;
      } catch (const InputError&) {
        continue;  // the protocol, or a setting, needs those nodes
      }
    }
    return false;
  }

  bool try_cluster(const SmallerCluster& smaller) {
    Value settings = failing_.tree;
    for (const char* key : {"faults", "overrides", "clocks"}) settings.erase(key);
    for (const char* key : {"nodes", "clients"}) {
      const Value* value = smaller.tree.find(key);
      value != nullptr ? static_cast<void>(settings.set(key, *value)) : settings.erase(key);
    }
    if (smaller.kept.front().size() < replayer_->size() && !task_.allows(settings)) return false;
    Scenario quiet = read_scenario(smaller.tree, failing_.source, registry_);
    std::unique_ptr<Replayer> replayer = replayer_for(quiet, {});
    for (const std::vector<NodeId>& kept : smaller.kept) {
      if (kept.size() != replayer->size()) break;
      replayer->continue_from(*replayer_, kept);
      StepList steps = steps_among(steps_, kept);
      if (!replayer->fails(steps, Fallback::newest) || steps.size() > steps_.size()) continue;
      use(std::move(quiet), std::move(replayer), std::move(steps));
      return true;
    }
    out_.work += replayer->work();
    return false;
  }

  // Removes each override without which the timed run takes the same steps and still fails.
  void remove_idle_overrides(Timetable& timetable) {
    constexpr size_t kMostTried = 200;
    const ReplaySetting& setting = replayer_->setting();
    if (timetable.overrides.size() > kMostTried) return;
    const auto schedule = [&](const RunSpec& spec) {
      return record_steps(spec, setting.seed, Until::healing, recording_.steps.size()).steps;
    };
    const StepList wanted = schedule(with_timetable(setting.spec, timetable));
    for (const auto& [site, value] : Overrides(timetable.overrides)) {
      if (is_over(task_.budget)) return;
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
  Scenario quiet_;
  std::unique_ptr<Replayer> replayer_;  // of quiet_
  StepList steps_;
  StepResult out_;
  uint64_t next_question_ = 0;
  bool stopped_ = false;
};

}  // namespace

bool may_shrink_steps(const Scenario& scenario, const Registry& registry,
                      const std::string& property) {
  for (const ScenarioGroup& group : scenario.groups) {
    const Protocol& protocol = *registry.find(group.protocol);
    const Tolerance tolerance = tolerance_of(protocol, group.plan);
    const bool synchronous = protocol.assumes_synchrony && protocol.assumes_synchrony(group.plan);
    if (synchronous || protocol.runs_programs || !tolerance.long_delays || !tolerance.pauses) {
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
