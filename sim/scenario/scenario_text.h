// A scenario's top level as it is spelled: the structs behind the field table, private to this
// folder.
#pragma once

#include "sim/scenario/field_table.h"
#include "sim/scenario/scenario.h"

namespace ordain::scenario_text {

struct Clients {
  uint32_t count = 1;
  std::string workload;
  uint64_t operations = 100;
};

struct Expect {
  std::optional<Verdict> verdict;
  std::optional<std::string> violates;
  bool blocked = false;
  bool idle_faults = false;
};

// "liveness": false, or an object.
struct Liveness {
  LivenessSpec spec{.grace = kDefaultGrace};
};

// A number, or text such as "0x1f" for what a JSON number cannot carry.
struct Seed {
  uint64_t value = 1;
};

// What is said of a group: at the top of a scenario that has one, else in each of "groups".
struct GroupText {
  std::string protocol;
  uint32_t nodes = 0;
  Raw config, mutants, clients;
  Inputs inputs;  // the scenario's, which all groups see
  // The swarm may draw what a mutant needs, so require_armed_sample() checks the mutants.
  bool has_ranges = false;
  Raw events{};                        // only at the top level
  std::vector<std::string> parties{};  // the names of the groups that are its servers
  Raw playground{};                    // only at the top level
};

// One of "groups", or several that are alike: shard1, shard2, ...
struct AlikeGroups {
  uint32_t count = 1;
  std::string on;
  GroupText group;
};

// "hosts": machines that hold a server of each group that is placed on them.
struct Hosts {
  uint32_t count = 0;
};

struct Top {
  std::string schema;
  std::string name;
  std::string about;
  GroupText group;
  Raw groups;
  Hosts hosts;
  Raw configs;
  Raw inputs;
  Raw network, disk, machines, clocks, faults, swarm;
  Raw regions, servers, max_down, fault_semantics;
  Raw properties, reach;
  Duration duration = seconds(10);
  Liveness liveness;
  RunLimits limits;
  uint64_t seed = 1;
  Raw overrides;
  Raw explore;
  Raw expect;
  Raw repro;
  Ratio buggify{};
  Raw events{}, playground{}, continuation{};
  bool disturbed = false;
  Raw keep_faults{};
  bool shutdowns = true;
};

std::shared_ptr<const Table<Top>> top_table();
std::shared_ptr<const Table<AlikeGroups>> groups_table();
std::shared_ptr<const Table<Clients>> clients_table();
std::shared_ptr<const Table<Expect>> expect_table();
std::shared_ptr<const Table<LivenessSpec>> liveness_table();
std::shared_ptr<const Table<ExploreSpec>> explore_table();

}  // namespace ordain::scenario_text
