// The named timers inside a node's program. The world itself has only one timer for all of them.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "sim/core/node_table.h"
#include "sim/world/driver_node.h"

namespace ordain {

// A node that runs a program declares these two timers first (sim/program/host_resources.h).
enum class ProgramWake : uint8_t { time_passed, sync_returned, none };

inline ProgramWake wake_by(const Groups& groups, NodeId node, uint8_t timer) {
  if (groups.subject() == TestSubject::protocol || ProgramWake{timer} >= ProgramWake::none)
    return ProgramWake::none;
  const bool runs_program =
      groups[groups.of(node)].subject != TestSubject::protocol &&
      (groups.is_cluster_file() || groups.is_server(node) || node == driver_node(groups));
  return runs_program ? ProgramWake{timer} : ProgramWake::none;
}

struct ProgramTimer {
  std::string name;
  LocalTime due;  // on the node's clock
  Duration length;
};

// An optional interface of a NodeTable. Its act() fires the timer that ActionCall::name names.
class ProgramTimers {
 public:
  static const ProgramTimers* of(const NodeTable& table) {
    return dynamic_cast<const ProgramTimers*>(&table);
  }

  virtual ~ProgramTimers() = default;
  // For display only. Returns nothing if the program does not list its timers.
  virtual std::optional<std::vector<ProgramTimer>> program_timers(uint32_t slot) const = 0;
  // Returns the words that follow the node's name, or "" if the timer can fire now.
  virtual std::string why_cannot_fire(uint32_t slot, const std::string& timer) const = 0;
  // A handler of a program may take several steps, as it waits for the disk or at crash points.
  virtual bool is_in_handler(uint32_t slot) const = 0;
};

}  // namespace ordain
