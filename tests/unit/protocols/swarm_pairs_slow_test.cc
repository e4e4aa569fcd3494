// `fuzz SYSTEM` must combine each feature of a bundled system with each fault that it tolerates.
//
// A feature is a workload, a value of a switch or a choice, or a setting that is off by default.
// Features and tolerated faults come from the protocol's declarations, and what a campaign covers
// from samples of its swarms.
#include <gtest/gtest.h>

#include <set>

#include "protocols/builtin.h"
#include "sim/base/error.h"
#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/fault/fault_table.h"
#include "sim/scenario/faults/common_tolerance.h"
#include "sim/scenario/prepared_run.h"
#include "sim/scenario/swarm/time_scales.h"
#include "sim/scenario/swarm_ranges.h"
#include "sim/scenario/systems.h"
#include "tests/support/scenarios.h"

namespace ordain {
namespace {

using PairNames = std::set<std::string>;

// These settings change no mechanism that must work under faults.
bool is_no_feature(const std::string& feature) {
  const std::string key = feature.substr(0, feature.find('='));
  const bool is_deadline =
      is_listed(key, {"/within", "/max_outage", "/demand/max_outage", "/demand/max_leaders"});
  const bool is_input = is_listed(key, {"/header", "/decimal", "/columns", "/tables", "/requests"});
  // These allow wrong configurations, and select what is checked.
  return is_deadline || is_input || is_listed(key, {"/teaching", "/compare"});
}

// Returns nothing unless the field is a switch or a choice.
std::vector<Value> closed_values_of(const Field& field) {
  if (field.fallback.is(Value::Kind::boolean)) return {Value::boolean(false), Value::boolean(true)};
  const Value schema = field.schema ? field.schema(field.limits) : Value::object();
  return schema.find("enum") != nullptr ? schema.find("enum")->items : std::vector<Value>{};
}

bool is_off(const Value& value) {
  return is_listed(write_value_inline(value), {"0", R"("0s")", R"("0ms")", "[]"});
}

// Adds the features that a table declares, and those that the object `written` has.
void add_features(const AnyTable& table, const Value* written, const std::string& place,
                  PairNames& declared, PairNames& present) {
  for (const Field& field : table.fields()) {
    const std::string pointer = place + "/" + field.key;
    const Value* own = written != nullptr ? written->find(field.key) : nullptr;
    if (field.nested && field.nested_as == NestedAs::object) {
      add_features(*field.nested, own, pointer, declared, present);
    } else if (const std::vector<Value> values = closed_values_of(field); !values.empty()) {
      for (const Value& value : values) declared.insert(pointer + "=" + write_value_inline(value));
      present.insert(pointer + "=" + write_value_inline(own != nullptr ? *own : field.fallback));
    } else if (field.nested || is_off(field.fallback)) {
      declared.insert(pointer);
      if (own != nullptr && !is_off(*own)) present.insert(pointer);
    }
  }
}

PairNames tolerated_faults(const Scenario& sample) {
  default_swarm::CommonTolerance common;
  common.restrict_to(sample, builtin_registry());
  Tolerance& kinds = common.kinds;
  bool servers_have_disks = false, clients_have_disks = common.always_clients;
  uint32_t first = 0;
  for (const auto& table : make_cast(make_run_spec(sample, builtin_registry())).tables) {
    servers_have_disks |= table->uses_disk();
    if (is_listed(NodeId(first), sample.nodes.clients())) clients_have_disks &= table->uses_disk();
    first += table->size();
  }
  kinds.torn_writes &= servers_have_disks;
  kinds.bit_rot &= servers_have_disks;
  kinds.client_pauses &= kinds.pauses && common.always_clients;
  kinds.client_crashes &= kinds.crashes && (clients_have_disks || kinds.diskless_client_crashes);
  // These vary a run, but are no faults.
  kinds.workloads = kinds.cluster_sizes = kinds.settings = kinds.long_runs = kinds.buggify = false;
  PairNames out;
  for (const default_swarm::Kind& kind : default_swarm::kKinds) {
    if (kinds.*kind.tolerated) out.insert(kind.name);
  }
  return out;
}

void add_link_faults(const LinkConfig& link, Duration usual_delay, PairNames& out) {
  if (!link.loss.zero()) out.insert("loss");
  if (!link.duplicate.zero()) out.insert("duplication");
  if (!link.corrupt.zero()) out.insert("corruption");
  if (!link.fifo && link.delay.longest() > link.delay.shortest()) out.insert("reordering");
  if (link.delay.longest() > usual_delay * 10) out.insert("long_delays");
}

void add_rule_faults(const Action& action, Duration usual_delay, PairNames& out) {
  const bool hits_client =
      action.target() != nullptr && action.target()->kind == TargetKind::any_client;
  if (const auto* crash = action.as<faults::Crash>()) {
    out.insert(hits_client ? "client_crashes" : "crashes");
    if (crash->unsent_to) out.insert("partial_broadcasts");
  }
  if (const auto* clock = action.as<faults::Clock>())
    out.insert(clock->change == ClockChange::jump ? "clock_skew" : "clock_drift");
  if (const auto* link = action.as<faults::Link>()) add_link_faults(link->config, usual_delay, out);
  if (kind_of(action) == FaultKind::pause) out.insert(hits_client ? "client_pauses" : "pauses");
  if (kind_of(action) == FaultKind::partition) out.insert("partitions");
  if (kind_of(action) == FaultKind::slow) out.insert("slow_nodes");
}

// Returns the faults of the sample's run in which the swarm enables all that it may.
PairNames contained_faults(Scenario run) {
  const Duration usual_delay = default_swarm::longest_usual_delay(run.network.all.delay);
  if (!run.swarm.chance.zero()) run.swarm.chance = {1, 1};
  draw_swarm(run.swarm, Choices(1), run.network, run.disk, run.clocks, run.faults);
  PairNames out;
  add_link_faults(run.network.all, usual_delay, out);
  for (const FaultRule& rule : run.faults) add_rule_faults(rule.action, usual_delay, out);
  if (!run.disk.torn.zero()) out.insert("torn_writes");
  if (!run.disk.bit_rot.zero()) out.insert("bit_rot");
  if (run.swarm.skew) out.insert("clock_skew");
  if (run.swarm.drift_ppm) out.insert("clock_drift");
  return out;
}

class PairCoverage {
 public:
  explicit PairCoverage(const Protocol& protocol) : protocol_(protocol) {}

  void add_swarm(const std::string& name) {
    const Scenario swarm = test::load(test::scenario_path(name));
    if (swarm.protocol != protocol_.name || swarm.expect.verdict != Verdict::pass) return;
    std::vector<Scenario> samples = sample_ranges(swarm, builtin_registry());
    if (samples.empty()) samples.push_back(swarm);
    for (const Scenario& sample : samples) {
      const PairNames contained = contained_faults(sample);
      for (const std::string& feature : require_tolerated(sample))
        covered_[feature].insert(contained.begin(), contained.end());
    }
  }

  // Returns a line for each feature that lacks a fault.
  std::vector<std::string> missing() {
    // In the swarms, another feature may always rule a fault out.
    for (const std::string& feature : PairNames(declared_)) require_alone(feature);
    std::vector<std::string> out;
    for (const std::string& feature : declared_) {
      std::vector<std::string> faults;
      for (const std::string& fault : required_[feature]) {
        if (!covered_[feature].contains(fault)) faults.push_back(fault);
      }
      if (covered_[feature].empty()) faults = {"any fault"};
      if (!faults.empty() && !is_no_feature(feature))
        out.push_back(feature + " with " + join(faults, ", "));
    }
    return out;
  }

 private:
  // Returns the sample's features.
  PairNames require_tolerated(const Scenario& sample) {
    PairNames features;
    if (protocol_.config)
      add_features(*protocol_.config, sample.tree.find("config"), "", declared_, features);
    for (const WorkloadEntry& workload : protocol_.workloads) declared_.insert(workload.name);
    features.insert(sample.groups.back().plan.workload);
    const PairNames tolerated = tolerated_faults(sample);
    for (const std::string& feature : features)
      required_[feature].insert(tolerated.begin(), tolerated.end());
    return features;
  }

  void require_alone(const std::string& feature) {
    if (feature.find('=') == std::string::npos) return;
    try {
      require_tolerated(load_scenario(R"({"nodes": 5})", "alone.json", builtin_registry(),
                                      {"/protocol=" + protocol_.name, "/config" + feature}));
    } catch (const InputError&) {  // it needs another setting
    }
  }

  const Protocol& protocol_;
  PairNames declared_;
  std::map<std::string, PairNames> required_, covered_;  // faults, by feature
};

std::vector<std::string> missing_pairs(const std::string& protocol,
                                       const std::vector<std::string>& swarms) {
  PairCoverage coverage(*builtin_registry().find(protocol));
  for (const std::string& name : swarms) coverage.add_swarm(name);
  return coverage.missing();
}

TEST(SwarmPairs, EachFeatureMeetsEachToleratedFault) {
  for (const BundledSystem& system : kBundledSystems) {
    // The placement methods only compute, and send no messages.
    if (*system.swarm == '\0' || system.protocol == std::string_view("placement")) continue;
    EXPECT_EQ(join(missing_pairs(system.protocol, declared_swarms(system)), "\n"), "")
        << "add these to a swarm of " << system.protocol << R"( with "base": "default")";
  }
}

TEST(SwarmPairs, NamesWhatAListOfSwarmsLeavesOut) {
  const std::string missing =
      join(missing_pairs("ring_store", {"ring_store/swarm", "ring_store/swarm_strict"}), "\n");
  EXPECT_NE(missing.find("/sloppy=false with bit_rot"), std::string::npos) << missing;
  EXPECT_EQ(missing.find("/sloppy=true with bit_rot"), std::string::npos) << missing;
  EXPECT_NE(missing.find("/room with any fault"), std::string::npos) << missing;
}

}  // namespace
}  // namespace ordain
