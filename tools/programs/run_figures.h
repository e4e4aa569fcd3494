// Collects the figures that show how much a test has exercised: its successes by phase and client,
// its longest outage, and the effects of its faults.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>

#include "sim/base/json_writer.h"
#include "sim/core/trace.h"
#include "sim/run/export/names.h"

namespace ordain::programs {

struct Share {
  uint64_t ok = 0, ended = 0;
};
BOOST_DESCRIBE_STRUCT(Share, (), (ok, ended))

// An operation belongs to the phase in which it ends.
struct Phases {
  Share before_faults, during_faults, after_healing;
};
BOOST_DESCRIBE_STRUCT(Phases, (), (before_faults, during_faults, after_healing))

struct RunFigures {
  Phases operations{};
  std::map<std::string, Phases> by_client{};
  // The longest time in which clients tried and no operation succeeded.
  Duration outage{};
  Time outage_start{};
  bool has_faults = false;
  uint64_t partitions = 0;
  uint64_t effective_partitions = 0;  // a partition dropped a message while these were in force
  uint64_t restarts = 0, data_losses = 0, pauses = 0, clock_changes = 0;
  std::string repeated_element{};  // of a set's final read; empty: none
  uint64_t version_changes = 0;
  Share stops{};  // ok: the server exited within its grace period
  Share admin_commands{};

  void write_json(JsonWriter& out) const;
};

class FigureCollector {
 public:
  // Requires the events in their order.
  void take(const TraceEvent& event, const Names& names);
  const RunFigures& figures() const { return out_; }

 private:
  void take_operation(const TraceEvent& event, const Names& names);
  void take_maintenance(const TraceEvent& event);
  void take_fault(const TraceEvent& event);

  RunFigures out_;
  std::set<NodeId> stopping_;
  bool healed_ = false;
  bool has_elements_ = false;
  std::map<std::pair<NodeId, uint64_t>, Time> invoked_;  // by client and number
  Time last_success_;
  std::optional<Time> failing_since_;
  std::set<uint64_t> idle_partitions_;  // in force, and without an effect so far
};

}  // namespace ordain::programs
