// A run, described: everything that run(seed) needs, as plain data plus the functions that build
// nodes and properties. The scenario loader makes one from a file; tests make theirs by hand.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "sim/check/property.h"
#include "sim/check/review.h"
#include "sim/clock/clock_config.h"
#include "sim/core/choice.h"
#include "sim/core/node_table.h"
#include "sim/disk/disk_config.h"
#include "sim/fault/declared_facts.h"
#include "sim/fault/fault_spec.h"
#include "sim/fault/swarm.h"
#include "sim/machine/machine_config.h"
#include "sim/net/network_config.h"

namespace ordain {

namespace detail {
class RunPolicy;  // sim/run/policy.h
}

// After `duration` the run heals: a random core that holds a quorum is repaired, every fault
// outside of it is made permanent, and each `eventually` property must hold within `bound`.
struct LivenessSpec {
  bool on = true;
  Duration bound = seconds(10);
  Duration grace{};  // after `bound`: a run that needs it is late, and passes. 0: a deadline
};

// The grace period of a scenario that states no bound.
inline constexpr Duration kDefaultGrace = seconds(90);

// A duration in the settings of a protocol or workload, for which a node may wait without a timer.
struct SettingTime {
  std::string pointer;  // "/clients/lease"
  Duration length;
  std::string text() const;  // "/clients/lease (120s)"
};

// A run beyond one of the counts is undecided. Each event that waits takes some hundred bytes.
struct RunLimits {
  uint64_t events = 100'000'000;
  uint64_t waiting = 10'000'000;  // at once: messages under way, armed timers, disk writes, faults
  uint64_t faults = 1'000'000;    // injected; the run keeps a record of each
  uint64_t messages = 0;          // in flight at once; 0: by the number of nodes
  Duration handler_time{};        // of the CPU, beyond which a call hangs; 0: kHandlerTime
};

// A group of nodes that runs one protocol, with the properties that it must keep.
struct GroupSpec {
  std::string name;  // "shard2"; empty where a run has one group
  std::string protocol;
  uint32_t servers = 0;
  uint32_t clients = 0;
  uint32_t quorum = 0;  // servers that the liveness core must hold
  // Its servers are the groups before it (sim/core/group.h): only what comes behind its servers is
  // built.
  bool of_groups = false;
  std::vector<uint32_t> hosts;  // of each server, from 0; empty: each has a machine of its own

  // Fresh nodes, servers first, then clients.
  std::function<std::vector<std::unique_ptr<NodeTable>>()> build;
  std::vector<std::function<std::unique_ptr<Property>()>> properties;

  // What the protocol declares (sim/scenario/protocol.h).
  LeaderFact leader{};
  BlockedFacts blocked{};
  bool awaits_recovery = false;  // a server is not healthy while it is down or recovering
  std::function<bool(const std::vector<NodeId>&)> can_progress{};  // null: any `quorum` servers
  NodeNaming naming{};
  // Like `build`, with ClusterPlan::cold_start. Null unless the servers are programs.
  std::function<std::vector<std::unique_ptr<NodeTable>>()> build_cold{};
  TestSubject subject = TestSubject::protocol;
  size_t listeners = 0;  // the last properties, which only report to a strategy
  uint32_t tolerated_byzantine = 0;
  std::vector<std::string> need_honest_servers{};  // names of `properties`
  detail::Registration registration{};
  uint32_t mortal_clients = 0;  // see Group
  bool runs_programs() const { return subject != TestSubject::protocol; }
};

struct RunSpec {
  std::string scenario;
  std::vector<GroupSpec> groups = std::vector<GroupSpec>(1);
  GroupSpec& group() { return groups.front(); }  // of a run that has one
  const GroupSpec& group() const { return groups.front(); }

  NetworkConfig network;
  DiskConfig disk;
  MachinesConfig machines;
  ClockConfig clocks;
  std::vector<FaultRule> faults;
  SwarmSpec swarm;

  Duration duration = seconds(10);
  LivenessSpec liveness;
  RunLimits limits;
  std::shared_ptr<const Overrides> overrides;
  MaxDown max_down{};
  EngineRules stored_rules{};
  EngineRules rules() const { return stored_rules; }
  Ratio buggify{};  // how often an enabled BUGGIFY point fires
  std::shared_ptr<const StorySpec> story{};
  std::vector<SettingTime> long_settings{};  // the shortest first
  // Internal. Null: the policy of programs if a group runs programs, and otherwise that of
  // protocols.
  std::shared_ptr<const detail::RunPolicy> policy{};
  bool shutdowns = true;  // false: the liveness core has every healthy server
  // The run continues past violations of other properties, and lists this one first. Empty: none.
  std::string expected_violation{};
};

// The nodes of a run, group after group, and who belongs together.
struct Cast {
  std::vector<std::unique_ptr<NodeTable>> tables;
  Groups groups;
};
Cast make_cast(const RunSpec& spec);

// A group's nodes, for numbering them: `size` with those that stand behind its clients, and without
// servers that are groups.
struct GroupSize {
  std::string name;
  uint32_t servers = 0;
  uint32_t clients = 0;
  uint32_t size = 0;
  bool of_groups = false;
  std::vector<uint32_t> hosts;
  NodeNaming naming{};
  TestSubject subject = TestSubject::protocol;
  uint32_t tolerated_byzantine = 0;
  bool refuses_misuse = false;
  uint32_t mortal_clients = 0;
};
Groups number_nodes(const std::vector<GroupSize>& sizes);

}  // namespace ordain
