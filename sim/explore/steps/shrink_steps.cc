#include "sim/explore/steps/shrink_steps.h"

#include <algorithm>

#include "sim/base/error.h"
#include "sim/explore/steps/minimiser.h"
#include "sim/explore/steps/quiet_scenario.h"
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

  // A safety violation after healing often needs no healing. It is cheaper to replay without.
  StepResult shrink() {
    if (recording_.steps.empty()) return {};
    const bool healed = task_.is_goal || recording_.before_healing < recording_.steps.size();
    if (!task_.is_goal && shrink_as(false)) return std::move(out_);
    recording_.steps.resize(recording_.before_healing);
    if (healed) shrink_as(true);
    return std::move(out_);
  }

 private:
  bool is_over(uint64_t work, uint64_t budget) {
    constexpr uint64_t kBetweenQuestions = 2'000;  // steps
    work += out_.work;
    if (work >= next_question_ && !stopped_) {
      next_question_ = work + kBetweenQuestions;
      stopped_ = task_.stop && task_.stop();
    }
    return stopped_ || work >= budget;
  }

  bool shrink_as(bool heals) {
    const Scenario quiet = quiet_scenario(failing_, recording_, heals, registry_);
    ReplaySetting setting{prepare_run(quiet, registry_).spec, failing_.seed,
                          link_rules(original_, failing_, recording_, registry_),
                          std::min(Time{} + kMaxDuration, recording_.steps.back().at + seconds(2)),
                          task_.is_wanted};
    setting.spec.limits.events = std::min(setting.spec.limits.events, task_.budget);
    Replayer replayer(std::move(setting));
    StepList steps = recording_.steps;
    if (has_free_crashes(original_)) {
      for (Step& step : steps) step.awaits = nullptr;
    }
    const bool applies =
        replayer.fails(steps, Fallback::none) && (heals || !replayer.is_about_time(steps));
    if (applies) steps = minimise(replayer, std::move(steps));
    if (applies && replayer.limits().is_recovery_known(steps)) {
      Timetable timetable = replayer.timetable(std::move(steps));
      remove_idle_overrides(replayer, timetable);
      out_.scenario = timed_scenario(quiet, timetable, replayer.setting().spec);
    }
    out_.work += replayer.work();
    return applies;
  }

  // Most of the budget is for removal, and some is always left for tidying.
  StepList minimise(Replayer& replayer, StepList steps) {
    constexpr uint64_t kPatiencePerStep = 400;  // a share of the budget
    uint64_t budget = task_.budget / 8 * 6;
    Minimiser minimiser(replayer, std::move(steps),
                        [&] { return is_over(replayer.work(), budget); });
    out_.minimal = minimiser.remove();
    const size_t removed = minimiser.best().size();
    minimiser.walk(task_.budget / kPatiencePerStep * removed * removed / 20);
    budget = task_.budget / 8 * 7;
    if (minimiser.best().size() < removed) out_.minimal = minimiser.remove();
    minimiser.tidy();
    return minimiser.best();
  }

  // Removes each override without which the timed run takes the same steps and still fails.
  void remove_idle_overrides(const Replayer& replayer, Timetable& timetable) {
    constexpr size_t kMostTried = 200;
    const ReplaySetting& setting = replayer.setting();
    if (timetable.overrides.size() > kMostTried) return;
    const auto schedule = [&](const RunSpec& spec) {
      return record_steps(spec, setting.seed, Until::healing, recording_.steps.size()).steps;
    };
    const StepList wanted = schedule(with_timetable(setting.spec, timetable));
    for (const auto& [site, value] : Overrides(timetable.overrides)) {
      if (is_over(replayer.work(), task_.budget)) return;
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
