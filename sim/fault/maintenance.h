// The values with which the world and an administrator carry out a faults::Maintenance.
//
// The administrator is the world's last node. The world sends it a request for each fault, and it
// answers with orders (Ctx::order). The world's messages use no link, so no other fault drops them.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "sim/fault/action.h"

namespace ordain {

inline constexpr std::string_view kInitialVersion = "initial";

// The names that faults may use, each with the servers that it applies to.
struct MaintenanceCatalog {
  using Names = std::map<std::string, std::vector<NodeId>>;

  bool is_known = false;  // false without a cluster file; every name is then accepted
  Names versions{}, tasks{};
};

struct MaintenanceRequest {
  uint32_t strike = 0;  // its place in World::struck(), unless it has no nodes
  MaintenanceKind kind = MaintenanceKind::terminate;
  std::string name{};
  std::vector<NodeId> nodes{};
};
BOOST_DESCRIBE_STRUCT(MaintenanceRequest, (), (strike, kind, name, nodes))

// `stop` sends the node StopProgram, and `kill` follows after the grace period. No other fault
// restarts the node until `start`. The last three steps only report on a command.
BOOST_DEFINE_ENUM_CLASS(MaintenanceStep, stop, kill, wipe, install, start, run, succeed, fail)

struct MaintenanceOrder {
  uint32_t strike = 0;
  MaintenanceStep step = MaintenanceStep::stop;
  NodeId node{};
  std::string subject{};  // the name of the signal, version or command
  std::string context{};  // for timelines: why the node stops, or how the command failed
  Duration grace{};
};
BOOST_DESCRIBE_STRUCT(MaintenanceOrder, (), (strike, step, node, subject, context, grace))

struct StopProgram {};
BOOST_DESCRIBE_STRUCT(StopProgram, (), ())

// Answers the order `stop` once the node is down, for whatever reason.
struct ProgramStopped {
  uint32_t strike = 0;
  NodeId node{};
};
BOOST_DESCRIBE_STRUCT(ProgramStopped, (), (strike, node))

}  // namespace ordain
