// Keeps the crashes and clock faults of a replay within those of the run that failed. Correct code
// is not known to tolerate more. The first replay sets the limits:
//
// - only nodes that crashed in it may crash, and faults keep their order;
// - no more servers of a group are down at once, nor down or recovering as max_down counts them;
// - a crash that came after its fact still needs that fact, reported since the latest restart;
// - a story's actions keep their order, and two of them overlap only if they did;
// - no clock is further from its reading without faults;
// - with synchrony, no restart follows its crash sooner, and no crash follows a crash or a restart
// sooner.
#pragma once

#include <optional>
#include <set>
#include <vector>

#include "sim/explore/steps/cluster.h"

namespace ordain::stepwise {

class FaultLimits {
 public:
  FaultLimits(MaxDown max_down, const SteppedCluster& cluster);

  void begin_replay();
  // Makes the replays so far the limit of all later ones.
  void fix() { fixed_ = true; }

  // Takes over the limits of a cluster with more nodes or groups. A minority stays one.
  void continue_from(const FaultLimits& larger, const std::vector<NodeId>& old_ids);

  // Returns the earliest time of the step in a replay with synchrony.
  Time earliest(const Step& step) const;
  // Returns whether the fault may strike at `at`, and assumes that it does if so.
  bool admit(Step& fault, Time at);
  bool admit_action(const Step& action);
  // Returns whether the clocks are within the limit at `at`.
  bool admit_clocks(Time at);
  void see(const FactEvent& event);

  // Whether the steps rely on no recovery that the protocol may have needed more messages for.
  bool is_recovery_known(const StepList& steps) const;

 private:
  struct Stopped {
    uint32_t down = 0, unavailable = 0;
  };

  std::optional<Time> start_of_wait(const Step& step) const;
  bool admit_crash(Step& crash, Time at);
  const FactType* recovery_fact(NodeId node) const;

  MaxDown max_down_;
  const SteppedCluster& cluster_;
  bool fixed_ = false;
  std::vector<Stopped> most_;  // by group
  std::vector<bool> may_crash_;
  Duration clock_error_;
  Duration before_crash_ = kForever, before_restart_ = kForever;  // the shortest waits
  std::set<std::pair<uint32_t, uint32_t>> overlaps_;  // the steps that began two actions

  uint32_t latest_fault_ = 0, latest_action_ = 0;
  std::optional<Time> latest_change_;  // a crash or a restart
  bool clocks_changed_ = false;
  std::vector<Time> recovered_at_;         // by node; max: when it reports the recovery fact
  std::vector<const FactType*> reported_;  // since the latest restart
};

}  // namespace ordain::stepwise
