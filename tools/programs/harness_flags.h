// The flags of Maelstrom's `test` command, and the scenario that they describe.
#pragma once

#include <string>
#include <vector>

#include "sim/scenario/faults/named_faults.h"
#include "sim/scenario/scenario.h"
#include "tools/files/warnings.h"
#include "tools/programs/prepared_cluster.h"
#include "tools/programs/stored_state.h"

namespace ordain::programs {

// The values as the user typed them, with Maelstrom's defaults. Empty: the flag was not given.
struct TestFlags {
  std::string workload = "lin-kv";
  std::string node_count;
  std::vector<std::string> nodes;
  std::string nodes_file;
  std::string concurrency = "1n";
  std::string time_limit = "60";
  std::string rate = "5";
  std::string latency = "0";
  std::string latency_dist = "constant";
  std::vector<std::string> nemesis;
  std::string nemesis_interval = "10";
  std::string topology;
  std::string availability;
  std::vector<std::string> consistency_models;
  std::string key_count;
  std::string max_txn_length;
  std::string max_writes_per_key;
  std::string faults_from = "ready";
  std::string date{};
  Duration ready{};     // not a flag: the result of measure_startup()
  EngineRules rules{};  // not a flag: an old lab or token keeps the test of its engine
  FaultOption fault_option = FaultOption::nemesis;  // which has given the words of `nemesis`
  StoredState state{};  // not a flag: the result of observe_stored_state()
};

// Returns flags that override nothing in a cluster file.
inline TestFlags flags_of_cluster_file() {
  TestFlags out;
  out.time_limit = out.concurrency = out.latency = out.latency_dist = out.nemesis_interval = "";
  return out;
}

// A test may inject the allowed faults, and cannot pass without the required ones.
enum class FaultScope : uint8_t { allowed, required };

// `file` is null for a Maelstrom program. Throws InputError.
FaultSelection selected_faults(const TestFlags& flags, const ClusterDefaults* file,
                               FaultScope scope = FaultScope::allowed);

// Returns whether the test's faults depend on TestFlags::state.
bool needs_stored_state(const TestFlags& flags, const ClusterDefaults* file);

// Returns the scenario, with `settings` applied as by --set. Throws InputError, which names the
// flag. A trial needs no `warn`.
Scenario load_test_scenario(const Registry& registry, const TestFlags& flags,
                            const std::vector<std::string>& settings,
                            const Warn& warn = ignore_warning);

// The same for a cluster file, whose settings replace the flags that are empty.
Scenario load_cluster_scenario(const Registry& registry, const ClusterDefaults& file,
                               const TestFlags& flags, const std::vector<std::string>& settings,
                               const Warn& warn = ignore_warning);

// Returns the scenario of the file's test with `--faults none`.
Value tree_without_faults(const ClusterDefaults& file);

}  // namespace ordain::programs
