// One run: a world driven through the safety phase, healed, and driven through the liveness phase,
// with its properties watching.
//
//   RunResult result = run(spec, seed);
//
// or step by step with Run, which is a copyable value like its world.
#pragma once

#include <map>
#include <memory>
#include <new>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "sim/run/monitor.h"
#include "sim/run/phases.h"
#include "sim/run/run_result.h"
#include "sim/run/story_pacer.h"
#include "sim/world/world.h"

namespace ordain {

namespace detail {

class Healer;
struct PolicyContext;

// A run's own copy of its policy.
class OwnedPolicy {
 public:
  explicit OwnedPolicy(const RunSpec& spec);
  OwnedPolicy(const OwnedPolicy& other);
  OwnedPolicy(OwnedPolicy&& other) noexcept;
  OwnedPolicy& operator=(OwnedPolicy other) noexcept;
  ~OwnedPolicy();
  RunPolicy* operator->() const { return policy_.get(); }

 private:
  std::unique_ptr<RunPolicy> policy_;
};

}  // namespace detail

class Run {
 public:
  Run(const RunSpec& spec, uint64_t seed, RunOptions options = {});

  // Handles one event; false when the run has ended.
  bool step();
  // requires that step() returned false; moves the trace and history out
  RunResult finish();

  // Moves the end of a playground's run, and takes notice of the entries that it has gained.
  void set_end(Time time);
  // Handles one event of a playground. Returns false, and does not end the run, if none is due.
  bool step_before_end();

  enum class Phase : uint8_t { safety, liveness, ended };
  Phase phase() const {
    if (phases_.is(detail::RunPhase::ended)) return Phase::ended;
    return phases_.is_healed() ? Phase::liveness : Phase::safety;
  }
  const World& world() const { return world_; }
  World& world() { return world_; }
  const std::vector<NodeId>& core() const { return result_.core; }  // empty until it heals
  // Why liveness cannot be checked, once the run has healed; "" if it can.
  const std::string& why_no_progress() const { return no_progress_; }
  const Report& report() const { return monitor_.report(); }

 private:
  using State = detail::RunPhase;

  void take_step();
  void observe();
  detail::PolicyContext context();
  void follow_policy();
  void check_limits();
  bool continues_after_end() const;

  // These change the phase.
  void reach_stop();
  void end_phase();
  void begin_recovery();
  void excuse_dead_clients();
  void reach_goals();
  void follow_eventual_invariants();
  void reach_deadline();
  void cancel_liveness();
  void abandon(const std::bad_alloc& error);
  void end_early();

  bool is_livelock();
  Duration next_grace() const;
  bool ends_alike_after_grace(const Report& at_bound, Duration grace) const;
  bool is_unanswered() const;
  bool ends_at_violations() const;
  void apply_run_rules();
  void note_unchecked_recovery();

  SwarmDraw swarm_;  // drawn while the world is made
  RunOptions options_;
  World world_;
  Monitor monitor_;
  detail::RunPhases phases_;
  detail::StoryPacer pacer_;
  detail::OwnedPolicy policy_;
  std::shared_ptr<const detail::Healer> healer_;
  RunLimits limits_;
  std::vector<SettingTime> long_settings_;
  std::string expected_violation_;
  RunResult result_;
  std::map<std::pair<NodeId, uint64_t>, OpRecord> open_operations_;  // of clients that can die
  uint64_t steps_ = 0;
  uint64_t last_advance_ = 0;  // the latest step that is known to have brought progress, or time
  Time last_check_;            // of the limits
  std::string no_progress_, damaged_quorum_;  // see Healer::Outcome
  bool needs_response_;                       // false once a request has been answered
  bool is_disturbed_;       // by a swarm, or by a fault before the latest indeterminate operation
  bool abandoned_ = false;  // in the middle of a step
};

}  // namespace ordain
