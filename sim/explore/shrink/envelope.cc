#include "sim/explore/shrink/envelope.h"

#include <algorithm>
#include <functional>
#include <utility>

#include "sim/base/strings.h"
#include "sim/explore/shrink/tree.h"
#include "sim/fault/fault_table.h"
#include "sim/scenario/story/story_reader.h"
#include "sim/world/driver_node.h"

namespace ordain::shrinking {
namespace {

// The keys of a scenario or group that passes change. Every other key must stay as it is.
bool is_changeable(std::string_view key) {
  return is_listed(key, {"protocol", "nodes", "config", "mutants", "clients", "groups", "network",
                         "disk", "machines", "clocks", "faults", "duration", "liveness", "seed",
                         "overrides", "buggify", "events", "continuation"});
}

// Any other key may restrict faults or say something about single servers.
bool is_understood(std::string_view key) {
  return is_changeable(key) || is_listed(key, {"$schema", "name", "inputs", "properties", "limits",
                                               "explore", "configs", "hosts", "fault_semantics",
                                               "count", "on", "reach", "keep_faults", "shutdowns"});
}

bool is_same_value(const Value* a, const Value* b) {
  return a == nullptr || b == nullptr ? a == b : write_value_inline(*a) == write_value_inline(*b);
}

// Returns the object that describes the group: the top level, or an entry of "groups".
const Value& description_of(const Scenario& scenario, const ScenarioGroup& group) {
  const Value* groups = scenario.tree.find("groups");
  for (std::string name = group.name; !name.empty(); name.pop_back()) {  // "shard12" is in "shard"
    if (const Value* entry = groups->find(name)) return *entry;
  }
  return scenario.tree;
}

using MayChange =
    std::function<bool(const std::string& pointer, const Value* before, const Value* after)>;

// Whether two objects, either of which may be absent, differ only where they may. An absent member
// equals its default.
bool differ_only_in(const MayChange& may_change, const Value* before, const Value* after,
                    const AnyTable* table, const std::string& pointer = "") {
  for (const Value* object : {before, after}) {
    for (size_t i = 0; object != nullptr && i < object->keys.size(); ++i) {
      const std::string& key = object->keys[i].name;
      const std::string place = pointer + pointer_step(key);
      const Value* was = before != nullptr ? before->find(key) : nullptr;
      const Value* is = after != nullptr ? after->find(key) : nullptr;
      const Field* field = table != nullptr ? table->find(key) : nullptr;
      const Value* usual = field != nullptr ? &field->fallback : nullptr;
      if (may_change(place, was != nullptr ? was : usual, is) ||
          is_same_value(was != nullptr ? was : usual, is != nullptr ? is : usual)) {
        continue;
      }
      const bool nested = was != nullptr && is != nullptr && was->is(Value::Kind::object);
      if (!nested || !differ_only_in(may_change, was, is, nullptr, place)) return false;
    }
  }
  return true;
}

bool is_reduced(const Value* before, const Value* after) {
  if (before == nullptr) return false;
  if (before->is(Value::Kind::array)) {
    if (after == nullptr) return before->items.empty() || is_list_of_objects(*before);
    return after->items.size() <= before->items.size();
  }
  if (before->is(Value::Kind::string)) {
    const std::optional<Duration> was = duration_of(before), is = duration_of(after);
    if (was && is) return *is <= *was;
  }
  return after != nullptr && number_at(*after, "", ~uint64_t{0}) <= number_at(*before, "", 0);
}

// Passes keep a distribution, or replace it by a constant or uniform one. That one is compared with
// the usual range of the other, which leaves out rare late messages.
bool is_no_harsher(const Distribution& a, const Distribution& b) {
  using Kind = Distribution::Kind;
  if (a.kind != Kind::constant && a.kind != Kind::uniform) return a.kind == b.kind;
  const Duration low = b.shortest();
  const Duration high = b.kind == Kind::table         ? low
                        : b.kind == Kind::exponential ? low + b.mean
                                                      : std::max(low, b.high);
  const Duration most = std::max(a.low, a.high);
  return most <= high && a.low + most <= low + high && most - a.low <= high - low;
}

bool is_no_narrower(uint64_t a, uint64_t b) { return a == 0 || (b != 0 && a >= b); }

bool is_no_harsher(const LinkConfig& a, const LinkConfig& b) {
  const auto no_more = [](Ratio x, Ratio y) { return x.zero() || x == y; };
  return is_no_harsher(a.delay, b.delay) && no_more(a.loss, b.loss) &&
         no_more(a.duplicate, b.duplicate) && no_more(a.corrupt, b.corrupt) &&
         no_more(a.bursts.loss, b.bursts.loss) && (a.fifo || !b.fifo) &&
         is_no_narrower(a.bandwidth, b.bandwidth) && (a.bandwidth == 0 || a.queue == b.queue);
}

bool is_no_harsher(const MachineConfig& a, const MachineConfig& b) {
  return uint64_t{a.speed.num} * b.speed.den >= uint64_t{b.speed.num} * a.speed.den &&
         a.processors >= b.processors && is_no_narrower(a.uplink, b.uplink) &&
         is_no_narrower(a.downlink, b.downlink);
}

// Compares a general configuration and its exceptions. Where an exception is removed the general
// one applies, so a fast link or machine must not lose its exception.
template <class Config, class Exception>
bool is_no_harsher(const Config& all, const std::vector<Exception>& exceptions,
                   const Config& all_before, const std::vector<Exception>& before) {
  if (!is_no_harsher(all, all_before)) return false;
  const auto matches_one = [&](const Exception& one) {
    return std::any_of(before.begin(), before.end(),
                       [&](const Exception& old) { return is_no_harsher(one.config, old.config); });
  };
  const auto may_go = [&](const Exception& old) { return is_no_harsher(all, old.config); };
  return std::all_of(exceptions.begin(), exceptions.end(), matches_one) &&
         (exceptions.size() == before.size() || std::all_of(before.begin(), before.end(), may_go));
}

// Passes only remove keys of a disk, and these three have defaults that may be harsher.
bool is_no_harsher(const DiskConfig& a, const DiskConfig& b) {
  return a.budget == b.budget && (a.stall.zero() || is_no_harsher(a.stall_for, b.stall_for)) &&
         (a.lying.zero() || a.lying_for <= b.lying_for);
}

// A clock without a setting of its own is drawn from the ranges.
bool is_no_harsher(const ClockConfig& a, const ClockConfig& b) {
  const bool exact =
      a.skew_low.ns == 0 && a.skew_high.ns == 0 && a.drift_low_ppm == 0 && a.drift_high_ppm == 0;
  return exact || a.nodes.size() == b.nodes.size();
}

bool has_interchangeable_servers(const Protocol& protocol, ClusterPlan plan) {
  plan.clients = 0;
  return protocol.servers_differ && protocol.servers_differ(plan).empty();
}

template <class T>
bool is_within(const std::map<std::string, T>& values, const std::map<std::string, T>& limits) {
  return std::all_of(values.begin(), values.end(), [&](const auto& entry) {
    const auto limit = limits.find(entry.first);
    return limit != limits.end() && entry.second <= limit->second;
  });
}

// Returns the actions for which a story's cluster is built, and their options, such as a job's
// text. The protocol would replace a missing one with a generated job or text.
std::set<std::string> prepared_inputs(const Scenario& scenario, const Registry& registry) {
  const ScenarioGroup& group = scenario.groups.back();
  if (!group.plan.story || is_playground(group.plan)) return {};
  const ActionList actions = all_actions(*registry.find(group.protocol));
  std::set<std::string> out;
  for (const Value& entry : scenario.tree.find("events")->items) {
    const ActionSpec* action = action_in(entry, actions);
    if (action == nullptr || !action->is_prepared) continue;
    out.insert(action->name);
    for (const NamedEntry& option : action->options) {
      if (const Value* value = entry.find(option.name))
        out.insert(option.name + "=" + write_value_inline(*value));
    }
  }
  return out;
}

}  // namespace

Envelope::Envelope(const Scenario& original, Scenario start, const RunResult& result, Timing timing,
                   const Registry& registry)
    : start_(std::move(start)),
      timing_(timing),
      registry_(registry),
      permitted_(exposure_of(start_, result)),
      heals_(!result.core.empty()) {
  add_permitted(original, permitted_);
  add_byzantine_excess(start_, registry, result, permitted_);
  add_untolerated_partitions(start_, registry, result, permitted_);
  const Cast cast = make_cast(make_run_spec(start_, registry));
  const bool diskless = std::none_of(cast.tables.begin(), cast.tables.end(),
                                     [](const auto& table) { return table->uses_disk(); });
  fragile_ =
      diskless || result.faults.count("wipe") > 0 || has_chained_faults(start_, registry, result);
  job_ = true;
  bool interchangeable = true;
  for (const ScenarioGroup& group : start_.groups) {
    const Protocol& protocol = *registry.find(group.protocol);
    fragile_ = fragile_ || protocol.recovered != nullptr;
    job_ = job_ && protocol.workloads.empty();
    interchangeable = interchangeable && has_interchangeable_servers(protocol, group.plan);
    for (const Value* object : {&description_of(start_, group), &std::as_const(start_.tree)}) {
      for (size_t i = 0; i < object->keys.size(); ++i) {
        if (is_understood(object->keys[i].name)) continue;
        fragile_ = true;
        fixed_nodes_ = fixed_nodes_ || !object->items[i].items.empty();
      }
    }
  }
  if (interchangeable) {
    permitted_.on_first_server.clear();
    for (const FaultRow& row : fault_rows()) {
      if (row.stops_node() && row.support.protocols)
        permitted_.on_first_server.emplace(row.text.name);
    }
  }
  const bool has_driver = driver_node(start_.nodes).valid();  // it may rely on every server
  job_ = job_ || has_driver;
  fixed_nodes_ = fixed_nodes_ || has_driver || timing == Timing::deadline;
}

bool Envelope::allows(const Scenario& candidate) const {
  for (size_t i = 0; i < start_.tree.keys.size(); ++i) {
    const std::string& key = start_.tree.keys[i].name;
    if (is_changeable(key) || (key == "inputs" && job_ && timing_ != Timing::deadline)) continue;
    if (!is_same_value(&start_.tree.items[i], candidate.tree.find(key))) return false;
  }
  if (prepared_inputs(candidate, registry_) != prepared_inputs(start_, registry_)) return false;
  const bool single = candidate.tree.find("groups") == nullptr;
  for (const ScenarioGroup& group : candidate.groups) {
    const auto comes_from = [&](const ScenarioGroup& before) {
      return (single || before.name == group.name) && allows_group(candidate, group, before);
    };
    if (std::none_of(start_.groups.begin(), start_.groups.end(), comes_from)) return false;
  }
  // A protocol may rely on jitter to break ties, so progress is not owed without it.
  const auto is_constant = [](const Scenario& scenario) {
    return scenario.network.all.delay.kind == Distribution::Kind::constant;
  };
  if (timing_ != Timing::none && is_constant(candidate) && !is_constant(start_)) return false;
  return is_no_harsher(candidate.network.all, candidate.network.links, start_.network.all,
                       start_.network.links) &&
         is_no_harsher(candidate.machines.all, candidate.machines.nodes, start_.machines.all,
                       start_.machines.nodes) &&
         is_no_harsher(candidate.disk, start_.disk) &&
         is_no_harsher(candidate.clocks, start_.clocks) && allows_faults(candidate) &&
         allows_time(candidate);
}

bool Envelope::allows_group(const Scenario& candidate, const ScenarioGroup& group,
                            const ScenarioGroup& before) const {
  if (group.protocol != before.protocol) return false;
  // Without its last action, a story's clients would run a generated workload.
  const auto generates = [](const ClusterPlan& plan) {
    return plan.clients > plan.story_clients && plan.operations > 0;
  };
  if (before.plan.story_clients > 0 && generates(group.plan) && !generates(before.plan))
    return false;
  const uint32_t servers = group.plan.servers;
  const bool must_end_job = job_ && heals_ && candidate.liveness.on;
  if ((fixed_nodes_ || must_end_job) && servers != before.plan.servers) return false;
  const uint64_t damaged = start_.disk.budget;  // a minority of the servers must remain one
  if (2 * damaged < before.plan.servers && 2 * damaged >= servers) return false;

  const Protocol& protocol = *registry_.find(group.protocol);
  const auto is_shrinkable = [&](const std::string& pointer, const Value* old, const Value* now) {
    return std::any_of(
        protocol.shrinkable.begin(), protocol.shrinkable.end(), [&](const auto& one) {
          const bool harmless =
              timing_ == Timing::none || (timing_ == Timing::healing && one.less_work);
          return one.pointer == pointer && harmless && is_reduced(old, now);
        });
  };
  const Value& was = description_of(start_, before);
  const Value& is = description_of(candidate, group);
  if (!differ_only_in(is_shrinkable, was.find("config"), is.find("config"),
                      protocol.config.get())) {
    return false;
  }
  const Value* clients = is.find("clients");
  return clients == nullptr ||
         (group.plan.workload == before.plan.workload &&
          allows_clients(was.find("clients"), *clients, protocol, group, candidate.duration));
}

// Clients may ask for less, and at other times. Their timeouts, sessions and leases are settings of
// the protocol.
bool Envelope::allows_clients(const Value* before, const Value& after, const Protocol& protocol,
                              const ScenarioGroup& group, Duration duration) const {
  const auto may_change = [&](const std::string& pointer, const Value*, const Value*) {
    if (pointer == "/workload" || pointer == "/operations" || pointer == "/only") return true;
    if (timing_ == Timing::deadline) return false;
    if (pointer == "/think") return timing_ == Timing::none;
    return is_listed(
        pointer, {"/count", "/start", "/keys", "/accounts", "/outstanding", "/reads", "/attempts"});
  };
  const AnyTable* options = nullptr;
  for (const WorkloadEntry& workload : protocol.workloads) {
    if (workload.name == group.plan.workload) options = workload.options.get();
  }
  if (before == nullptr || !differ_only_in(may_change, before, &after, options)) return false;
  // Clients that start after healing have less than the whole bound to get an answer.
  const auto lateness = [](const Value& clients, Duration healing) {
    return std::max(duration_of(clients.find("start")).value_or(Duration{}) - healing, Duration{});
  };
  return !heals_ || lateness(after, duration) <= lateness(*before, start_.duration);
}

// No rule is added, and none that waits for a fact becomes a timed one.
bool Envelope::allows_faults(const Scenario& candidate) const {
  const auto count_rules = [](const Scenario& scenario) {
    std::map<std::string, uint64_t> out;
    for (const FaultRule& rule : scenario.faults) {
      ++out[std::string(rule.action.text().name).append(enum_name(rule.trigger.kind))];
    }
    return out;
  };
  if (!is_within(count_rules(candidate), count_rules(start_))) return false;
  if (timing_ != Timing::deadline) return true;
  std::set<std::string> written;
  for (const Value& rule : faults_of(start_.tree)) written.insert(write_value_inline(rule));
  const std::vector<Value>& rules = faults_of(candidate.tree);
  return std::all_of(rules.begin(), rules.end(), [&](const Value& rule) {
    return written.count(write_value_inline(rule)) > 0;
  });
}

// A job needs all of its time. Other goals need the bound after healing, and where that is tight
// they may also need some of the time before it, to start up.
bool Envelope::allows_time(const Scenario& candidate) const {
  if (timing_ == Timing::deadline && candidate.duration > start_.duration) return false;
  if (!heals_ || !candidate.liveness.on) return true;
  Duration needed = start_.duration + start_.liveness.bound;
  if (!job_ && timing_ != Timing::deadline) needed = std::min(needed, LivenessSpec{}.bound);
  return candidate.liveness.bound >= start_.liveness.bound &&
         candidate.duration + candidate.liveness.bound >= needed;
}

bool Envelope::allows(const Scenario& candidate, const RunResult& result) const {
  Exposure exposure = exposure_of(candidate, result);
  add_byzantine_excess(candidate, registry_, result, exposure);
  add_untolerated_partitions(candidate, registry_, result, exposure);
  const bool recovers = exposure.shortest_recovery >= permitted_.shortest_recovery &&
                        (permitted_.majority_down || !exposure.majority_down);
  return is_within(exposure.longest, permitted_.longest) &&
         is_within(exposure.at_once, permitted_.at_once) && (recovers || !fragile_) &&
         std::includes(permitted_.on_first_server.begin(), permitted_.on_first_server.end(),
                       exposure.on_first_server.begin(), exposure.on_first_server.end());
}

}  // namespace ordain::shrinking
