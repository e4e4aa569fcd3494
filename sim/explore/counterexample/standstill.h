// Describes the end of a liveness failure: the servers that are down, the requests that are stuck,
// and the messages and timers that recur in the second half of the liveness phase.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "sim/explore/counterexample/numbered_steps.h"
#include "sim/run/export/names.h"

namespace ordain {

class Standstill {
 public:
  explicit Standstill(const Names& names) : names_(names) {}  // `names` must outlive this object

  // Requires the run's events in order, up to the violation.
  void take(const TraceEvent& event);
  // Returns reports of the kinds "down", "stuck" and "repeats", or none unless liveness is
  // violated.
  std::vector<StepReport> reports(const Violation& violation) const;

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
  // A delivery or an expiry in the liveness phase.
  struct Input {
    Time time;
    NodeId node, sender;
    uint32_t type = 0;  // an index into types_
  };

  void take_operation(const TraceEvent& event);
  void take_input(const TraceEvent& event, const std::string& name);
  std::string down_text() const;
  std::string stuck_text(Time middle, NodeId awaited) const;
  std::string recurring_text(EventKind kind, Time middle) const;
  std::string repeats_text(Time middle) const;

  const Names& names_;
  std::optional<Time> healed_;
  std::map<NodeId, TraceEvent> down_;  // each node's crash
  std::map<NodeId, Waiting> waiting_;
  std::vector<Recurring> types_;  // with only their kinds and names
  std::vector<Input> inputs_;
};

}  // namespace ordain
