// A scenario, read and checked: everything a file says, with every default filled in.
//
// load_scenario() finds every error of a file at once and throws them as one InputError. A scenario
// keeps its tree, so that a repro is the same file with some members changed (write_scenario).
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/run/run_result.h"
#include "sim/scenario/explore_spec.h"
#include "sim/scenario/protocol.h"
#include "sim/scenario/value.h"

namespace ordain {

// What a run of the scenario is to end with.
struct Expectation {
  Verdict verdict = Verdict::pass;
  std::string violates;      // with `violation`: this property, and perhaps others; "": any
  std::string text() const;  // "pass", "violates election_safety"
  bool met(Verdict ended, const std::vector<Violation>& violations) const;
};

// A configuration that some servers of a group have instead of the group's.
struct ServerConfig {
  std::vector<uint32_t> servers;       // in the group's numbers
  std::shared_ptr<const void> config;  // like ClusterPlan::config
};

namespace detail {
// An entry of Scenario::drawn, in the parts that sampled_words() needs.
struct SampledRange {
  std::string path;  // the range's pointer without its first slash, or its name
  std::optional<Value> value{};
};

struct SwarmVariants;  // swarm/variants.h
}  // namespace detail

struct NamedFault;  // faults/named_faults.h

// The kinds of fault that a command, a cluster file or a swarm's "only" has named.
struct RequestedKinds {
  std::vector<const NamedFault*> rows{};
  bool are_sampled = false;  // so a single run may lack them
  // The rules of "faults" are Ordain's way to inject them, apart from those that an option has set.
  bool has_generated_rules = false;
  bool has_options = false;  // the user's own, and not those of a search or of the explorer
};

// A group of nodes, with everything that is its own.
struct ScenarioGroup {
  std::string name;  // "shard2"; empty where the scenario has one group
  std::string protocol;
  ClusterPlan plan;
  bool of_groups = false;               // its servers are the groups before it
  std::vector<uint32_t> hosts;          // of each server; empty: each has a machine of its own
  std::vector<std::string> properties;  // names, in the protocol's order
  std::vector<ServerConfig> server_configs{};
  // The next three are the protocol's.
  ScriptedSteps scripted_steps{};
  std::vector<Problem> (*job_warnings)(const ClusterPlan&) = nullptr;
  bool partitions_data = false;
};

struct Scenario {
  std::string source;  // the file's name
  Value tree;          // as read, with the settings applied

  std::string name;
  std::string about;
  std::string protocol;
  std::vector<ScenarioGroup> groups = std::vector<ScenarioGroup>(1);
  ScenarioGroup& group() { return groups.front(); }  // of a scenario that has one
  const ScenarioGroup& group() const { return groups.front(); }
  Groups nodes;  // what they are called, and who belongs together
  uint64_t seed = 1;
  Expectation expect;

  NetworkConfig network;
  DiskConfig disk;
  MachinesConfig machines;
  ClockConfig clocks;
  std::vector<FaultRule> faults;
  SwarmSpec swarm;

  Duration duration = seconds(10);
  LivenessSpec liveness;
  RunLimits limits;
  Overrides overrides;
  ExploreSpec explore;
  std::vector<std::string> drawn;  // by the swarm's ranges: "nodes 7" (swarm_ranges.h)
  MaxDown max_down{};
  EngineRules stored_rules{};
  EngineRules rules() const { return stored_rules; }
  std::vector<std::string> reach{};  // the probes that a campaign must hit
  // The tree before the default swarm was expanded; null if it does not ask for that swarm.
  std::shared_ptr<const Value> unexpanded{};
  Ratio buggify{};  // how often an enabled BUGGIFY point fires
  // The overrides that sampling has removed, because this run lacks their nodes.
  std::vector<Key> absent_overrides{};
  std::shared_ptr<const StorySpec> story{};  // null without "events"
  std::vector<SettingTime> long_settings{};  // see setting_times.h
  bool leaves_out_swarm = false;             // see story_swarm.h
  RequestedKinds requested{};
  bool has_chosen_faults = false;  // by a strategy or a search, in place of the written ones

  std::vector<detail::SampledRange> sampled_ranges{};
  std::shared_ptr<const detail::SwarmVariants>
      swarm_variants{};  // null unless it is the default swarm
  // Of a repro from a file: loads another tree with the same options (repro_origin.h). May be null.
  std::function<Scenario(Value, const Registry&)> load_alike{};

  // The `repro` object of a saved failure, or null.
  const Value* repro() const { return tree.find("repro"); }
};

inline constexpr int64_t kMaxNodes = 10'000;
inline constexpr int64_t kMaxClients = 1000;
inline constexpr int64_t kMaxGroups = 1000;
inline constexpr int64_t kMaxOperations = 1'000'000;
inline constexpr int64_t kMaxEvents = 1'000'000'000;
inline constexpr int64_t kMostWaiting = 16'000'000;  // a world has room for some more (pending.h)
inline constexpr Duration kMaxDuration = seconds(3600);

// `settings` are the values of --set options, "/json/pointer=VALUE", applied before decoding.
// `files`: who finds the inputs that the scenario names; null: nobody.
Scenario load_scenario(std::string_view text, const std::string& source, const Registry& registry,
                       const std::vector<std::string>& settings = {}, InputSource* files = nullptr);

// The same from a tree that was read or built already, mostly from another scenario's: then it has
// its inputs.
Scenario read_scenario(Value tree, const std::string& source, const Registry& registry,
                       const std::vector<std::string>& settings = {}, InputSource* files = nullptr);

// For what works on one cluster alone: throws InputError where the scenario has several groups.
void require_one_group(const Scenario& scenario, const std::string& what);

// Throws InputError if the scenario has a story, which `what` cannot carry out.
void refuse_story(const Scenario& scenario, const std::string& what);

RunSpec make_run_spec(const Scenario& scenario, const Registry& registry);

// Readable JSON, the keys in their order.
std::string write_scenario(const Value& tree);

}  // namespace ordain
