// The parts of a cluster file that maintenance faults use, and the property that checks their end.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "sim/core/fact_meaning.h"
#include "sim/core/program.h"
#include "sim/fault/maintenance.h"

namespace ordain {
struct PropertyEntry;
}

namespace ordain::cluster {

struct StopPolicy {
  // Returns whether the program's end is a correct answer to the signal.
  bool allows(const ProgramOutput& output) const;

  int signal = 15;
  std::string signal_name = "SIGTERM";
  Duration grace = seconds(5);
  std::vector<uint32_t> statuses{};  // that are clean, beside 0 and 128 plus the signal
};

// A kind of fault with its name. The administrator takes the steps for each target in turn.
struct Procedure {
  std::string label() const;  // "the admin task compact"
  // Returns the ProgramStart::node of a step `run`.
  std::string command_id(size_t step, const std::string& target) const;

  MaintenanceKind kind = MaintenanceKind::admin;
  std::string name{};
  std::vector<MaintenanceStep> steps{};
  std::vector<NodeId> servers{};   // to which it applies
  Duration timeout = seconds(10);  // of each command
  std::optional<bool> removes{};   // its target, permanently; empty: it may remove any server
};

BOOST_DEFINE_ENUM_CLASS(MaintenanceProblem, none, never_began, never_succeeded, not_ready,
                        unfinished, no_change)

// The administrator's fact. The problem makes the run undecided if it is the last one reported.
struct MaintenanceStatus {
  bool busy = false;
  MaintenanceProblem problem = MaintenanceProblem::none;
  uint32_t procedure = 0;  // its place in Layout::procedures
  NodeId server{};
  static constexpr FactMeaning kMeaning{
      .sentence = "reports the state of maintenance (in progress: {busy}; problem: {problem})",
      .kind = FactKind::bookkeeping};
};
BOOST_DESCRIBE_STRUCT(MaintenanceStatus, (), (busy, problem, procedure, server))

// `procedures` is empty without a cluster file.
MaintenanceCatalog catalog_of(const std::vector<Procedure>& procedures);
PropertyEntry maintenance_property(const std::vector<Procedure>& procedures,
                                   const std::vector<std::string>& servers);

}  // namespace ordain::cluster
