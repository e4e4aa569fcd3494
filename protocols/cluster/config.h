// The settings that all nodes of a cluster share.
#pragma once

#include <memory>
#include <optional>
#include <vector>

#include "protocols/cluster/layout.h"
#include "sim/base/id.h"
#include "sim/base/time.h"
#include "sim/core/remote_loopback.h"
#include "sim/program/host_settings.h"

namespace ordain::hosting {
struct Declarations;
}  // namespace ordain::hosting

namespace ordain::cluster {

// The scenario's "config".
struct ScenarioConfig {
  Duration faults_end = seconds(10);
  Duration recovery = seconds(3);
  bool shuffle_threads = true;
  hosting::HostSettings host{};
  Ratio availability{};
  uint32_t seeds_per_boot = 1;
  std::shared_ptr<const hosting::Declarations> declarations{};  // null: there are none
  Ratio leader_share{};
  std::optional<Duration> aim_from{};
  Duration date_offset{};  // see start_date.h
  bool unprivileged = false;

  bool shares_boot() const { return seeds_per_boot > 1; }
};

// The nodes are, in this order: the servers that faults hit, the clients, the other servers, and
// the set-up host.
struct HostConfig : ScenarioConfig {
  std::shared_ptr<const Layout> layout{};
  std::vector<HostEntry> hosts{};              // by node
  std::vector<const ServerLayout*> servers{};  // by node; null for other hosts
  uint32_t first_client = 0, clients = 0;
  bool verify = false;             // ClusterPlan::cold_start
  Duration clients_start{};        // at the earliest
  bool has_story_clients = false;  // then all clients are

  const std::string& name(NodeId node) const { return hosts[node.value].name; }
  bool is_client(NodeId node) const { return node.value - first_client < clients; }
  std::optional<NodeId> node_at(uint32_t address) const {
    for (uint32_t i = 0; i < hosts.size(); ++i) {
      if (hosts[i].address == machine_of(address)) return NodeId(i);
    }
    return std::nullopt;
  }
};

}  // namespace ordain::cluster
