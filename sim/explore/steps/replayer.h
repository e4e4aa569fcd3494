// Replays a list of steps leniently, as in DEMi (Scott et al., NSDI 2016): a step that matches
// nothing is skipped. Every replay is a legal timed run. Time increases, no timer fires early, no
// message is faster than its link, and links lose or reorder only where their rules allow it.
// Unless it is freed, the end of work or of a read cannot wait, nor can the timer of a punctual
// node: its step is moved forward, or inserted, when it is due. With synchrony, the same holds for
// messages and writes.
//
// A node's message to itself may wait for messages that were sent and timers that were due before
// it. Later ones pass it only as far as they did in the recorded run.
#pragma once

#include <functional>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "sim/explore/steps/fault_limits.h"
#include "sim/run/monitor.h"
#include "sim/story/story.h"

namespace ordain::stepwise {

struct LinkRules {
  bool loses = false;
  bool reorders = false;
  Duration longest{};  // of a delay with synchrony, or of a message's wait at its own node
  // A fault that has dropped selected messages permits only the loss of others of their types.
  std::set<std::string, std::less<>> lost_types{};
  // A younger message has passed one of a node to itself, as when a slow node is also paused.
  bool waits_for_younger = false;

  bool loses_type_of(const Payload& message) const {
    return !lost_types.empty() && lost_types.contains(message.name());
  }
};

// What the replays of one failure share.
struct ReplaySetting {
  RunSpec spec;  // without faults or overrides; with liveness, the run heals after the steps
  uint64_t seed = 0;
  std::vector<LinkRules> links;  // by sender, then receiver
  Time horizon;                  // no step is later
  std::function<bool(const Violation&)> is_wanted;
  std::vector<bool> punctual{};  // by node: no fault can delay its timers
  std::optional<Synchrony> synchrony{};
};

// The message that a delivery takes if none has its content or comes from the same step.
enum class Fallback : uint8_t { none, newest, oldest };

class Replayer {
 public:
  explicit Replayer(ReplaySetting setting);

  // Returns whether the steps cause the wanted violation, and rewrites them to what has happened.
  // The first call sets the limits of faults (fault_limits.h).
  bool fails(StepList& steps, Fallback fallback);
  // Requires steps that fails() has accepted.
  Timetable timetable(StepList steps);
  // Whether the violation disappears if the properties see the same steps without any delays.
  bool is_about_time(StepList steps);

  // Takes over the rules of another cluster. `old_ids` has each node's number there.
  void take_rules(const std::vector<LinkRules>& links, const std::vector<bool>& punctual,
                  const std::vector<NodeId>& old_ids);
  // Also takes over its limits of faults.
  void continue_from(const Replayer& larger, const std::vector<NodeId>& old_ids);
  // Returns an id for a new step.
  uint32_t new_id() { return next_id_++; }
  // Lets even punctual nodes delay their timers. Such a replay is only a sketch of a legal one.
  void free_timers(bool free) { frees_timers_ = free; }
  void free_work(bool free) { cluster_.free_work(free); }
  // Sets the least time between two steps.
  void set_gap(Duration gap) { gap_ = gap; }
  const ReplaySetting& setting() const { return setting_; }
  const SteppedCluster& cluster() const { return cluster_; }
  uint32_t size() const { return cluster_.size(); }
  const Groups& groups() const { return cluster_.groups(); }
  const FaultLimits& limits() const { return limits_; }
  uint64_t work() const { return work_; }  // in steps, of all replays
  uint64_t replays() const { return replays_; }

 private:
  void play(StepList& steps, Fallback fallback, Timetable* timetable);
  bool take(Step& step, Fallback fallback);
  bool take_urgent(StepList& steps, size_t next);
  Step overdue_step(StepList& steps, size_t from);
  void interrupt_sends(const StepList& steps, size_t next);
  Step urgent_step(StepList& steps, size_t from);
  bool choose_enabled(Step& step) const;
  bool choose_due(Step& step);
  bool choose_due_message(Step& step) const;
  bool deliver(Step& step, Fallback fallback);
  bool act(const Step& step);
  bool fire_early(const Step& step, const Intervention& change);
  bool fire(Step& step, Fallback fallback);
  std::optional<Time> moment(const Step& step, Time earliest);
  void observe();
  void close_timetable();
  bool fails_after_healing(Timetable timetable);
  bool has_wanted(const std::vector<Violation>& violations) const;
  const LinkRules& rules(NodeId from, NodeId to) const {
    return setting_.links[from.value * cluster_.size() + to.value];
  }

  ReplaySetting setting_;
  SteppedCluster cluster_;
  FaultLimits limits_;
  Monitor first_monitor_;
  std::optional<Monitor> monitor_;
  Duration gap_ = nanoseconds(1);
  bool frees_timers_ = false;
  bool timeless_ = false;
  bool blocked_ = false;  // the latest step has to wait for an urgent timer, message or write
  bool hurries_ = false;  // the step in progress is that message or write
  uint32_t next_id_ = 0;
  StepList taken_;
  Time abandoned_before_;  // `due` steps pass over messages that could have arrived before this
  uint64_t work_ = 0;
  uint64_t replays_ = 0;
};

// Returns the spec of the timed run.
RunSpec with_timetable(RunSpec spec, Timetable timetable);

}  // namespace ordain::stepwise
