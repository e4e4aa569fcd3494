#include "sim/scenario/swarm/default_ranges.h"

#include "sim/base/quirks/scenarios.h"
#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/scenario/loader.h"
#include "sim/scenario/prepared_run.h"
#include "sim/scenario/settings.h"
#include "sim/scenario/swarm/cluster_size.h"
#include "sim/scenario/swarm/drawn_reader.h"
#include "sim/scenario/swarm/varied_settings.h"
#include "sim/scenario/swarm_ranges.h"

namespace ordain::default_swarm {
namespace {

// Shares of the runs. The scenario's own size keeps half, because rare races are likeliest there.
constexpr Ratio kLargerClusters{1, 2};
constexpr Ratio kOtherWorkloads{3, 5};
constexpr Ratio kOtherSettings{1, 4};  // for each setting
constexpr Ratio kLongRuns{1, 200};
constexpr int64_t kLongRunFactor = 10;

class RangeBuilder {
 public:
  RangeBuilder(const Scenario& scenario, const Value& written, const Registry& registry,
               CommonTolerance& common)
      : scenario_(scenario),
        written_(written),
        registry_(registry),
        common_(common),
        plan_(scenario.groups.back().plan),
        protocol_(*registry.find(scenario.groups.back().protocol)) {}

  Value build() {
    if (scenario_.story) return ranges_;  // it is written for its own cluster and clients
    if (is_set("/overrides") && scenario_.rules().has(quirk::overrides_limit_sampling))
      return ranges_;
    const Tolerance kinds = common_.kinds;
    if (kinds.cluster_sizes && may_grow()) {
      add("/nodes", {Value::number(plan_.servers + 1), Value::number(largest_cluster())},
          kLargerClusters);
    }
    if (kinds.workloads && has_clients()) add_workloads();
    if (!(kinds.long_runs || kinds.buggify || kinds.settings) ||
        has_timing_demands(scenario_, registry_)) {
      return ranges_;
    }
    if (kinds.long_runs && !kinds.short_work) add_long_runs();
    if (kinds.buggify && is_open("/buggify")) {
      add("/buggify", {Value::string("5%"), Value::string("25%"), Value::string("75%")});
    }
    if (!kinds.settings) return ranges_;
    if (written_.find("groups") == nullptr || scenario_.groups.back().of_groups) {
      add_settings("/config", scenario_.groups.back());
    } else {
      add_settings_of_groups();
    }
    return ranges_;
  }

  // Returns nothing unless these are the kv clients, and the swarm varies their workload.
  std::optional<Value> reading_clients(const Scenario& drawn) const {
    constexpr uint32_t kMostClients = 7;
    if (!varies_workload()) return std::nullopt;
    for (const char* key : {"reads", "cas", "sticky", "timeout", "attempts"}) {
      if (!is_unchosen_option(key)) return std::nullopt;
    }
    Value out = chosen_clients(drawn);
    const Value* own = out.find("timeout");
    const Value& timeout = own != nullptr ? *own : option("timeout")->fallback;
    const Duration usual = parse_duration(timeout.text).value_or(Duration{});
    const uint32_t count = std::min(drawn.groups.back().plan.servers, kMostClients);
    const Value changes = Value::object()
                              .with("reads", Value::string("80%"))
                              .with("cas", Value::string("0%"))
                              .with("keys", Value::number(1))
                              .with("sticky", Value::boolean(false))
                              .with("attempts", Value::number(1))
                              .with("timeout", Codec<Duration>::write(usual / 6))
                              .with("think", Value::strings({"0ms", format_duration(usual / 10)}))
                              .with("operations", Value::number(1000))
                              .with("count", Value::number(count));
    return changed(std::move(out), changes);
  }

  // Without a liveness phase, the faults could leave all of their requests unanswered.
  std::optional<Value> changed_clients(const Scenario& drawn, const Value& changes) const {
    if (!varies_workload() || !drawn.liveness.on) return std::nullopt;
    return changed(chosen_clients(drawn), changes);
  }

 private:
  bool varies_workload() const {
    const Value* ranges = scenario_.tree.at_pointer("/swarm/config");
    return ranges != nullptr && ranges->find("/clients") != nullptr;
  }
  // Returns the scenario's clients, with what its own ranges have sampled for them.
  Value chosen_clients(const Scenario& drawn) const {
    Value out = *scenario_.tree.find("clients");
    const Value* sampled = drawn.tree.find("clients");
    for (size_t i = 0; i < sampled->keys.size(); ++i) {
      const std::string& key = sampled->keys[i].name;
      if (has_range("/clients/" + key)) out.set(key, sampled->items[i]);
    }
    return out;
  }
  // Applies the changes that the scenario leaves open.
  Value changed(Value clients, const Value& changes) const {
    for (size_t i = 0; i < changes.keys.size(); ++i) {
      const std::string& key = changes.keys[i].name;
      const bool may_change = key == "count" ? is_open("/clients/count") && !is_set("/regions")
                                             : is_unchosen_option(key);
      if (may_change) clients.set(key, changes.items[i]);
    }
    return clients;
  }

  bool is_set(const std::string& pointer) const { return written_.at_pointer(pointer) != nullptr; }
  // Returns whether one of the scenario's own ranges sets this, or an object around it.
  bool has_range(const std::string& pointer) const {
    const Value* own = written_.at_pointer("/swarm/config");
    for (size_t i = 0; own != nullptr && i < own->keys.size(); ++i) {
      for (const std::string& set : range_pointers(own->keys[i].name, own->items[i])) {
        if ((pointer + "/").starts_with(set + "/")) return true;
      }
    }
    return false;
  }
  bool is_open(const std::string& pointer) const { return !is_set(pointer) && !has_range(pointer); }
  bool has_clients() const {
    return plan_.clients > 0 && scenario_.tree.find("clients") != nullptr;
  }

  void add_workloads() {
    if (!has_range("/clients/workload")) add("/clients", workloads(), kOtherWorkloads);
    // Sticky clients soon all use the leader, and would leave the other servers' paths untested.
    if (is_free_option("sticky") && is_open("/clients/sticky")) {
      add("/clients/sticky", {Value::boolean(false)}, kOtherSettings);
    }
    if (is_open("/clients/count") && !is_set("/regions")) {
      add("/clients/count", {Value::number(1), Value::number(2), Value::number(5)});
    }
  }

  // A limit or a deadline in the scenario may not allow for a longer run.
  void add_long_runs() {
    const Duration duration = std::min(scenario_.duration * kLongRunFactor, kMaxDuration);
    if (!is_open("/duration") || is_set("/limits") || is_set("/liveness/bound")) return;
    Value run = Value::object().with("/duration", Codec<Duration>::write(duration));
    if (has_clients() && common_.kinds.workloads && is_open("/clients/operations")) {
      const int64_t operations = static_cast<int64_t>(plan_.operations) * kLongRunFactor * 2;
      run.set("/clients/operations", Value::number(operations));
    }
    if (!is_set("/swarm/config/long run")) add("long run", {run}, kLongRuns);
  }

  // A synchronous protocol's safety and a deadline both depend on the timeouts.
  void add_settings(const std::string& place, const ScenarioGroup& group) {
    const Protocol& protocol = *registry_.find(group.protocol);
    if (!protocol.config) return;
    const bool keeps_times = is_set("/liveness/bound") ||
                             (protocol.assumes_synchrony && protocol.assumes_synchrony(group.plan));
    for (VariedSetting& setting : varied_settings(*protocol.config, written_.at_pointer(place))) {
      if (has_range(place + setting.pointer) || (setting.is_time && keeps_times)) continue;
      add(place + setting.pointer, std::move(setting.values), kOtherSettings);
    }
  }

  void add_settings_of_groups() {
    for (const Key& entry : written_.find("groups")->keys) {
      for (const ScenarioGroup& group : scenario_.groups) {
        if (group.name != entry.name && group.name != entry.name + "1") continue;
        add_settings("/groups" + pointer_step(entry.name) + "/config", group);
      }
    }
  }

  // Returns the next size that tolerates one more Byzantine server, or else two more servers.
  uint32_t largest_cluster() const {
    constexpr uint32_t kMostAdded = 5;
    const FaultyServers faulty = protocol_.tolerates.byzantine;
    for (uint32_t size = plan_.servers + 2; size <= plan_.servers + kMostAdded; ++size) {
      if (faulty.among(size) > faulty.among(plan_.servers)) return size;
    }
    return plan_.servers + 2;
  }

  // Returns whether nothing in the scenario may depend on its number of servers.
  bool may_grow() const {
    const Value* nodes = written_.find("nodes");
    if (nodes == nullptr || is_by_option(*nodes) || plan_.servers == 1) return false;
    return key_that_fixes_size(written_, protocol_).empty();
  }

  const Field* option(const std::string& key) const {
    for (const WorkloadEntry& entry : protocol_.workloads) {
      if (entry.name == plan_.workload && entry.options) return entry.options->find(key);
    }
    return nullptr;
  }
  bool is_free_option(const std::string& key) const {
    return !is_set("/clients/" + key) && (key == "operations" || option(key) != nullptr);
  }
  bool is_unchosen_option(const std::string& key) const {
    return is_free_option(key) && !has_range("/clients/" + key);
  }

  // A later write can hide damage: it replaces a lost value, or makes a replica catch up. The first
  // workload mostly reads. The second ends early, and retries until it has a response, which the
  // end of a session would prevent.
  void add_idle_workloads(std::vector<Value>& changes) const {
    const auto think = [&](int64_t part) {
      return Value::strings({"0ms", format_duration(scenario_.duration / part)});
    };
    if (is_free_option("reads")) {
      changes.push_back(Value::object()
                            .with("think", think(20))
                            .with("reads", Value::string("90%"))
                            .with("keys", Value::number(2)));
    }
    if (is_free_option("liveness_requests") && is_open("/clients/attempts") &&
        is_open("/clients/session_expiry") && is_open("/clients/max_sessions")) {
      changes.push_back(Value::object()
                            .with("think", think(2))
                            .with("operations", Value::number(5))
                            .with("attempts", Value::number(10'000))
                            .with("liveness_requests", Value::boolean(false)));
    }
  }

  // Each workload is a whole "clients" object, because its settings belong together.
  std::vector<Value> workloads() const {
    const Duration duration = scenario_.duration;
    const Value busy = busy_clients(duration), hurried = *busy.find("think");
    std::vector<Value> changes{busy, Value::object().with("keys", Value::number(1))};
    if (scenario_.liveness.on) {  // otherwise the faults could leave every request unanswered
      const Value idle =
          Value::strings({format_duration(duration / 20), format_duration(duration / 4)});
      changes.push_back(Value::object().with("think", idle));
      changes.push_back(Value::object().with("operations", Value::number(5)));
      changes.push_back(Value::object()
                            .with("think", hurried)
                            .with("start", Value::string(format_duration(duration / 4))));
      add_idle_workloads(changes);
    }
    std::vector<Value> out;
    for (const Value& change : changes) {
      Value clients = *scenario_.tree.find("clients");
      bool differs = false;
      for (size_t i = 0; i < change.keys.size(); ++i) {
        if (!is_free_option(change.keys[i].name)) continue;
        clients.set(change.keys[i].name, change.items[i]);
        differs = true;
      }
      if (differs) out.push_back(std::move(clients));
    }
    return out;
  }

  bool admit(const std::string& pointer, const Value& value) {
    Value tree = scenario_.tree;
    // These may name a client.
    if (const Value* faults = written_.at_pointer("/swarm/faults"))
      tree.find("swarm")->set("faults", *faults);
    CommonTolerance with = common_;
    try {
      const Value set = pointer.starts_with('/') ? Value::object().with(pointer, value) : value;
      for (size_t i = 0; i < set.keys.size(); ++i) {
        apply_settings(tree, {set.keys[i].name + "=" + write_value_inline(set.items[i])});
      }
      with.restrict_to(decode_scenario(std::move(tree), scenario_.source, registry_, {}, nullptr),
                       registry_);
    } catch (const InputError&) {
      return false;
    }
    if (!with.covers(common_)) return false;
    common_ = with;
    return true;
  }

  void add(const std::string& pointer, std::vector<Value> values,
           std::optional<Ratio> chance = {}) {
    std::erase_if(values, [&](const Value& value) { return !admit(pointer, value); });
    if (values.empty()) return;
    Value& range =
        ranges_.set(pointer, Value::object().with("any", Value::array(std::move(values))));
    if (chance) range.set("chance", Codec<Ratio>::write(*chance));
  }

  const Scenario& scenario_;
  const Value& written_;
  const Registry& registry_;
  CommonTolerance& common_;
  const ClusterPlan& plan_;
  const Protocol& protocol_;
  Value ranges_ = Value::object();
};

}  // namespace

bool has_timing_demands(const Scenario& scenario, const Registry& registry) {
  for (const ScenarioGroup& group : scenario.groups) {
    for (const PropertyEntry& entry : registry.find(group.protocol)->properties) {
      if (entry.kind == PropertyKind::sometimes || !is_listed(entry.name, group.properties))
        continue;
      const std::unique_ptr<Property> property = entry.make(group.plan);
      if (property && (property->measures_time() || property->asks_for_progress())) return true;
    }
  }
  return false;
}

Value default_ranges(const Scenario& scenario, const Value& written, const Registry& registry,
                     CommonTolerance& common) {
  return RangeBuilder(scenario, written, registry, common).build();
}

std::vector<std::string> reading_clients(const Scenario& scenario, const Scenario& drawn,
                                         const Registry& registry) {
  // A longer run, or one at another time scale, would outlast the clients' operations.
  if (!scenario.unexpanded || drawn.duration != scenario.duration) return {};
  if (!why_nothing_is_checked(drawn, registry, false).empty()) return {};
  CommonTolerance unused;
  const std::optional<Value> clients =
      RangeBuilder(scenario, *scenario.unexpanded, registry, unused).reading_clients(drawn);
  if (!clients) return {};
  std::vector<std::string> out{"/clients=" + write_value_inline(*clients), "/liveness=false"};
  return keeps_tolerance(drawn, out, registry) ? out : std::vector<std::string>{};
}

std::optional<Value> changed_clients(const Scenario& scenario, const Scenario& drawn,
                                     const Registry& registry, const Value& changes) {
  // The scenario's clients have the times of the main scale.
  if (!scenario.unexpanded || drawn.duration != scenario.duration) return std::nullopt;
  CommonTolerance unused;
  return RangeBuilder(scenario, *scenario.unexpanded, registry, unused)
      .changed_clients(drawn, changes);
}

Value busy_clients(Duration duration) {
  return Value::object()
      .with("think", Value::strings({"0ms", format_duration(duration / 1000)}))
      .with("operations", Value::number(400));
}

bool keeps_tolerance(const Scenario& drawn, const std::vector<std::string>& settings,
                     const Registry& registry) {
  CommonTolerance before, after;
  before.restrict_to(drawn, registry);
  try {
    after.restrict_to(DrawnReader::read_again(drawn, registry, settings), registry);
  } catch (const InputError&) {  // a rule names another client, or a mutant needs other ones
    return false;
  }
  return after.covers(before);
}

}  // namespace ordain::default_swarm
