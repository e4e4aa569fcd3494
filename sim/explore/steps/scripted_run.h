// A SteppedCluster whose steps a test chooses one at a time (<ordain/script.h>). It gives each step
// its earliest legal moment, checks the properties, and keeps the timetable for a timed run. Unlike
// the Replayer, it skips no step and limits no fault.
#pragma once

#include <map>
#include <set>
#include <string>

#include "sim/explore/steps/cluster.h"
#include "sim/explore/steps/script_error.h"
#include "sim/run/monitor.h"
#include "sim/scenario/prepared_run.h"

namespace ordain::stepwise {

class ScriptedRun {
 public:
  // Throws InputError, and ScriptError as each step does.
  ScriptedRun(const Registry& registry, const Scenario& scenario, ScriptLine line);

  // A pending message or timer. `place` is its index in its link or node.
  struct Event {
    NodeId node;
    NodeId from;  // none for a timer
    size_t place = 0;
  };

  // Sets the line that errors name.
  void set_line(ScriptLine line) { line_ = line; }
  [[noreturn]] void fail(const std::string& text) const { throw ScriptError(line_, text); }
  // Fails with the list of the pending events, those of `first` at its top.
  [[noreturn]] void refuse(const std::string& text, NodeId first = kNoNode) const;
  void require_no_violation() const;

  // Takes the event and returns true, unless work or a read has to end earlier. It then takes that
  // step instead, and the caller must look for its event again.
  bool take(const Event& event, bool duplicates = false, const StepPicks& picks = {});
  // Takes a crash, a restart or the end of a write, which must be possible.
  void take(Step::Kind kind, NodeId node, const StepPicks& picks = {});
  void drop(const Event& message) { cluster_.lose(message.from, message.node, 1, message.place); }
  // Delivers messages among `nodes` until `done` returns true, and fires their timers when there is
  // no message. Without `done`, it fires no timer, and returns when there is no message.
  void run(const std::vector<NodeId>& nodes, const std::function<bool()>& done);

  void hold_writes(NodeId node) { held_.insert(node); }
  void release_writes(NodeId node) { held_.erase(node); }
  void choose(NodeId node, uint8_t pick, uint64_t value) { chosen_[node][pick] = value; }

  // Returns a scenario whose run takes the steps so far, and fails if it ends in other states.
  Scenario timed();

  const Registry& registry() const { return registry_; }
  const SteppedCluster& cluster() const { return cluster_; }
  const std::vector<Violation>& violations() const { return monitor_.report().violations(); }
  const std::vector<OpRecord>& history() const { return history_; }
  std::string name(NodeId node) const { return cluster_.groups().name(node); }
  std::string_view timer_name(const Event& timer) const;

  static constexpr std::string_view kOperationTimer = "think";  // a client's, between operations

 private:
  const SteppedCluster::Message& message_of(const Event& event) const;
  const SteppedCluster::Timer& timer_of(const Event& event) const;
  Time earliest(const Event& event) const;
  Time moment(Time not_before) const;
  std::optional<Event> work_due(Time at) const;
  std::optional<Event> next_message(const std::vector<NodeId>& nodes) const;
  std::optional<Event> next_timer(const std::vector<NodeId>& nodes, bool only_work) const;
  Step make_step(Step::Kind kind, NodeId node, const StepPicks& more = {}) const;
  void end_work(const Event& timer);
  void observe();
  void list_pending(NodeId node, std::vector<std::string>& lines) const;

  ScriptLine line_;
  Registry registry_;
  PreparedRun quiet_;
  SteppedCluster cluster_;
  Monitor monitor_;
  Network network_;
  Timetable timetable_{false};
  std::set<NodeId> held_;
  std::map<NodeId, std::map<uint8_t, uint64_t>> chosen_;
  std::vector<OpRecord> history_;
};

}  // namespace ordain::stepwise
