// The aimed faults of one run. An aim is an ordinary `when` rule that fires once, made from one of
// the scenario's own rules (fault_source.h).
//
// Whether an aim is within its source's limits is known only when its fact is reported. An aim that
// is not is skipped before it fires. A repro lists the aims that did fire, and needs nothing else.
// Aims at steps are chosen during the run (step_aims.h).
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "sim/explore/strategy/fault_source.h"
#include "sim/explore/strategy/step_kinds.h"
#include "sim/world/world.h"

namespace ordain {

struct Aim {
  size_t source = 0;
  size_t kind = 0;   // of fact
  uint32_t nth = 1;  // report of that kind
  Duration after;
  Action action;
  bool at_reporter = false;
  Duration lasts;      // 0: the fault has no end
  std::string step{};  // if not empty, `nth` counts the steps of this name instead of facts
  std::optional<uint32_t> after_writes{};
};

class AimedFaults;
// Sees a run's steps, and may call AimedFaults::aim_at_step().
using StepAimer = std::function<void(AimedFaults&, World&, const HandlerStep&, const CountedKind&,
                                     const StepKinds&)>;

struct AimPlan {
  std::vector<const FactType*> kinds;
  std::vector<FaultSource> sources;
  std::vector<Aim> aims;
  Duration duration;  // of the safety phase; the liveness bound grows by what is cut off
  std::vector<size_t> step_sources{};  // those that `aim_at_steps` uses
  StepAimer aim_at_steps{};
};

// Returns the kinds of fact that a `when` rule of the scenario can name.
std::vector<const FactType*> fact_kinds(const Scenario& scenario, const Registry& registry);

class AimedFaults {
 public:
  using Note = std::function<void(const Site&, uint64_t value)>;

  // `scenario` has its ranges drawn, and outlives this object.
  AimedFaults(const Scenario& scenario, AimPlan plan);

  // Adds the aims to the scenario's run, with the overrides of switched_off().
  void change(RunSpec& spec) const;
  // The choices that disable the swarm's rules whose place aims have taken.
  Overrides switched_off() const;
  // The same change as `--set` options, for the scenario's tree.
  std::vector<std::string> settings() const;

  // Lets this object see the facts of the run that `spec` describes.
  void listen(RunSpec& spec);
  // Call before each step of that run. `note` is told of each skipped aim, and may be empty.
  void before_step(World& world, const Note& note) {
    if (!due_.empty() || !skipped_.empty()) check_due(world, note);
  }
  StepKinds::Listener step_listener();  // for that run; may be empty
  // Adds an aim at the step that `node` is taking. Returns false if its source does not allow it.
  bool aim_at_step(World& world, NodeId node, Aim aim);
  // `changed` is called whenever that changes settings().
  void on_new_aim(std::function<void()> changed) { on_new_aim_ = std::move(changed); }
  // Forgets the aims that did not fire in that run, if it stays the same without them.
  void keep_fired(const RunResult& result);

  const AimPlan& plan() const { return plan_; }
  const std::vector<uint64_t>& reports() const { return reports_; }  // by kind

 private:
  class Listener;
  struct Due {
    size_t aim = 0;
    NodeId reporter;
    Time time;  // of the firing
  };

  bool add_id();  // false if none is left
  void hear(const FactEvent& event);
  void check_due(World& world, const Note& note);
  bool admit(const Due& due, const Groups& nodes);
  FaultRule rule_of(size_t aim) const;
  bool is_replaced(uint32_t place) const;
  LivenessSpec liveness() const;
  // Adds the scenario's overrides. Returns null if there are none at all.
  std::shared_ptr<const Overrides> with_own_overrides(Overrides more) const;

  const Scenario& scenario_;
  AimPlan plan_;
  std::vector<uint32_t> ids_;          // by aim
  std::vector<FaultSource> replaced_;  // the limited sources that have aims

  std::vector<uint64_t> reports_;
  std::vector<std::vector<size_t>> waiting_;  // by kind: aims, the next one last
  std::vector<Due> due_;
  std::vector<std::vector<Time>> firings_;  // by source
  Overrides skipped_;
  Time skipped_until_;
  std::function<void()> on_new_aim_;
};

}  // namespace ordain
