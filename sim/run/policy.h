// The decisions of a run that depend on the kind of system under test. RunPolicy itself is the
// policy of protocols. Each run has its own copy, which may keep state.
#pragma once

#include <memory>
#include <optional>

#include "sim/run/run.h"

namespace ordain::detail {

// The part of a run that its policy may use. Only the run changes its phase.
struct PolicyContext {
  World& world;
  Monitor& monitor;
  RunResult& result;
  const RunPhases& phases;
  const SwarmDraw& swarm;
};

class RunPolicy {
 public:
  // A very long computation at one instant looks like a livelock, so a protocol without
  // `strict_campaigns` does not lose its run to the suspicion.
  enum class Livelocks : uint8_t { continue_unnamed, named_at_event_limit, given_up };

  struct Traits {
    bool follows_steps = false;
    bool awaits_first_response = true;  // which may be in flight when all goals are reached
    bool needs_sound_quorum = true;     // without one, a missed goal is no violation
    bool grace_follows_timers = true;
    bool tries_grace_on_copy = true;
    uint32_t most_grace_periods = 10;           // while all pending properties show progress
    bool response_replaces_operations = false;  // see Report::has_response()
    Livelocks livelocks = Livelocks::continue_unnamed;
  };

  RunPolicy() = default;
  explicit RunPolicy(Livelocks livelocks) { traits_.livelocks = livelocks; }
  virtual ~RunPolicy() = default;
  virtual std::unique_ptr<RunPolicy> clone() const { return std::make_unique<RunPolicy>(*this); }
  // Gets the spec with which the run begins. It may have been edited since the policy was set.
  virtual void begin(const RunSpec& spec);
  const Traits& traits() const { return traits_; }

  // The next three need Traits::follows_steps. This one precedes the properties.
  virtual void on_observations(const PolicyContext& /*run*/) {}
  // Called after each step and at each deadline. Returns whether the faults should end now.
  virtual bool on_time(const PolicyContext& /*run*/) { return false; }
  // Called at healing, and after each step from then on.
  virtual void follow_recovery(const PolicyContext& /*run*/) {}

  // Called at a deadline with pending goals. Returns a grace period that begins unconditionally.
  virtual std::optional<Duration> grant_grace(const PolicyContext& /*run*/) { return std::nullopt; }
  // Follows the properties' last checks.
  virtual void last_check(const PolicyContext& run);
  // Returns a violation in a repetition of the run. It counts if the run has none of its own.
  virtual std::optional<Violation> violation_of_rerun() const { return std::nullopt; }

 protected:
  Traits traits_;
};

}  // namespace ordain::detail
