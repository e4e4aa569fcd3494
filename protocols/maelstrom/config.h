// The settings of a test, with Maelstrom's names and defaults.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "protocols/maelstrom/message.h"
#include "sim/base/ratio.h"
#include "sim/core/program_limits.h"
#include "sim/program/declarations.h"
#include "sim/program/host_settings.h"

namespace ordain::maelstrom {

enum class Workload : uint8_t {
  lin_kv,
  echo,
  unique_ids,
  broadcast,
  g_set,
  g_counter,
  pn_counter,
  txn_list_append,
  txn_rw_register,
  kafka
};
// In the order of the enumerators.
inline constexpr std::array<std::string_view, 10> kWorkloadNames{
    "lin-kv",    "echo",       "unique-ids",      "broadcast",       "g-set",
    "g-counter", "pn-counter", "txn-list-append", "txn-rw-register", "kafka"};

constexpr bool is_set(Workload w) { return w == Workload::broadcast || w == Workload::g_set; }
constexpr bool is_counter(Workload w) {
  return w == Workload::g_counter || w == Workload::pn_counter;
}
constexpr bool is_transactional(Workload w) {
  return w == Workload::txn_list_append || w == Workload::txn_rw_register;
}
constexpr bool has_final_reads(Workload w) {
  return is_set(w) || is_counter(w) || w == Workload::kafka;
}

BOOST_DEFINE_ENUM_CLASS(Topology, grid, line, total, tree, tree2, tree3, tree4)
BOOST_DEFINE_ENUM_CLASS(Reports, none, raft, commit)

// The scenario's "config".
struct Config {
  int64_t rate_per_1000s = 5000;  // operations of all clients together
  Topology topology = Topology::grid;
  Ratio availability{};  // the share of operations that must succeed
  std::vector<std::string> consistency_models{"strict-serializable"};
  std::optional<uint32_t> key_count{};  // default: by workload
  uint32_t max_txn_length = 4;
  uint32_t max_writes_per_key = 16;
  std::optional<Duration> timeout{};  // default: by workload
  uint32_t start_seeds = 4;
  bool shuffle_threads = true;
  Reports reports = Reports::none;  // the facts whose liveness goals apply
  hosting::HostSettings host{};
  uint32_t workload_version = 1;  // only quirk::first_workloads keeps it
  std::vector<std::string> node_names{};
  bool counter = false;                                         // unique-ids
  bool test_and_set = false;                                    // lin-kv
  std::shared_ptr<const hosting::Declarations> declarations{};  // null: there are none
  Duration final_timeout{};
  bool closing_operations = true;
  Value parameters = Value::object();  // for the driver
  ProgramLimits limits{};
  Value driver_actions{};                // as written; null: it has none
  std::vector<std::string> tolerates{};  // empty: by workload

  const hosting::DeclaredDriver* driver() const {
    return declarations && declarations->driver ? &*declarations->driver : nullptr;
  }
};

// All that clients, services and checkers know about a test.
struct Settings : Config {
  Workload workload = Workload::lin_kv;
  Roster roster{};
  uint64_t operations = 0;     // at most, in the safety phase
  Duration start{};            // of the first operation, at the earliest
  std::set<uint64_t> only{};   // the numbers of the operations to invoke; empty: all
  uint32_t story_clients = 0;  // the last of the clients
  bool is_scripted = false;    // a story alone decides which operations there are

  bool is_thorough() const { return workload_version >= 2; }
  uint32_t keys() const { return key_count.value_or(workload == Workload::lin_kv ? 2 : 10); }
  Duration request_timeout() const {
    return timeout.value_or(seconds(workload == Workload::lin_kv ? 1 : 5));
  }
  bool is_story_client(NodeId client) const {
    return client.value >= roster.servers + roster.clients - story_clients;
  }
  NodeId server_of(NodeId client) const { return NodeId(client.value % roster.servers); }
};

}  // namespace ordain::maelstrom
