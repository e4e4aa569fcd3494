// Describes the end of a liveness failure: the servers that are down, the requests that are stuck,
// and the messages and timers that recur in the second half of the liveness phase.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "sim/explore/counterexample/numbered_steps.h"
#include "sim/run/export/names.h"

namespace ordain {

class Standstill {
 public:
  // The arguments must outlive this object.
  Standstill(const Violation& violation, const Names& names)
      : violation_(violation), names_(names) {}

  // Requires the run's events in order, up to the violation.
  void take(const TraceEvent& event);
  // Returns reports of the kinds "down", "stuck" and "repeats", or none if the run has not healed.
  std::vector<StepReport> reports() const;

 private:
  // The operations of a client since its last successful one.
  struct Waiting {
    TraceEvent first;  // an invocation
    uint64_t operations = 0, open = 0;
    Time latest;
  };
  // The deliveries of one type of message, or the expiries of one timer.
  struct Recurring {
    EventKind kind = EventKind::deliver;
    std::string name;
    std::set<NodeId> senders{}, nodes{};
    uint64_t times = 0;
  };

  void take_operation(const TraceEvent& event);
  void count_step(const TraceEvent& event, const std::string& name);
  std::string down_text() const;
  std::string stuck_text() const;
  std::string repeats_text() const;

  const Violation& violation_;
  const Names& names_;
  Time settled_ = Time::max();         // the middle of the liveness phase
  std::map<NodeId, TraceEvent> down_;  // each node's crash
  std::map<NodeId, Waiting> waiting_;
  std::vector<Recurring> recurring_;  // in the order of their first occurrence
};

}  // namespace ordain
