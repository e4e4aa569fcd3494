#include "sim/explore/steps/quiet_scenario.h"

#include <algorithm>

#include "sim/explore/counterexample/late_timers.h"
#include "sim/explore/shrink/tree.h"
#include "sim/explore/steps/story_actions.h"
#include "sim/fault/fault_table.h"
#include "sim/scenario/codec.h"
#include "sim/scenario/fault_writer.h"
#include "sim/scenario/prepared_run.h"
#include "sim/scenario/site_name.h"

namespace ordain::stepwise {
namespace {

LinkRules rules_of_config(const LinkConfig& link) {
  const bool detected = !link.corrupt.zero() && link.corruption == Corruption::detected;
  return {!link.loss.zero() || !link.bursts.loss.zero() || detected || link.queue != 0,
          link.delay.shortest() != link.delay.longest()};
}

// Returns what the scenario may do to any link. A rule that names its nodes is not counted here.
LinkRules rules_of_every_link(const Scenario& scenario) {
  LinkRules out{scenario.swarm.loss.has_value(), scenario.swarm.delay.has_value()};
  for (const FaultRule& rule : every_rule_of(scenario)) {
    if (const auto* partition = rule.action.as<faults::Partition>()) {
      const bool named = !partition->groups.empty() || partition->target.kind == TargetKind::nodes;
      out.loses = out.loses || !named;
    }
    const auto* link = rule.action.as<faults::Link>();
    if (link == nullptr || link->target.kind == TargetKind::nodes ||
        link->other.kind == TargetKind::nodes) {
      continue;
    }
    out.loses = out.loses || rules_of_config(link->config).loses;
    out.reorders = out.reorders || (link->settings & setting_bit<LinkConfig>("delay")) != 0;
  }
  return out;
}

bool delays_timers(const FaultRule& rule) {
  const FaultRow& row = row_of(rule.action);
  return row.harm == FaultHarm::speed && row.scope == FaultScope::nodes;
}

// Returns whether a target of `original` can be the node of `failing`, whose numbers may differ.
bool may_select(const Target& target, const Groups& original, const Groups& failing, NodeId node) {
  const auto has_it = [&](const std::vector<NodeId>& nodes) {
    return std::any_of(nodes.begin(), nodes.end(),
                       [&](NodeId other) { return original.name(other) == failing.name(node); });
  };
  if (target.kind == TargetKind::nodes) return has_it(target.nodes);
  if (!target.within.empty() && !has_it(target.within)) return false;
  if (target.group != kAnyGroup && original[target.group].name != failing[failing.of(node)].name) {
    return false;
  }
  return failing.is_server(node) == (target.kind != TargetKind::any_client);
}

NetworkConfig quiet_links(NetworkConfig network, bool keep_jitter) {
  const auto quieten = [&](LinkConfig& link) {
    const Distribution delay = Distribution::constant(link.delay.shortest());
    link = {.delay = keep_jitter ? link.delay : delay,
            .loss = {},
            .duplicate = {},
            .corrupt = {},
            .bursts = {},
            .fifo = link.fifo};
  };
  quieten(network.all);
  for (LinkRule& rule : network.links) quieten(rule.config);
  const auto is_usual = [&](const LinkRule& rule) { return rule.config == network.all; };
  if (std::all_of(network.links.begin(), network.links.end(), is_usual)) network.links.clear();
  return network;
}

DiskConfig quiet_disk(const DiskConfig& disk, const StepList& steps) {
  const auto has = [&](DiskAspect aspect) {
    return std::any_of(steps.begin(), steps.end(), [&](const Step& step) {
      return step.picks && std::any_of(step.picks->begin(), step.picks->end(), [&](auto& pick) {
               return pick.stream == Stream::disk && pick.aspect == static_cast<uint8_t>(aspect);
             });
    });
  };
  DiskConfig out;
  out.budget = disk.budget;
  if (has(DiskAspect::lying)) out.lying_for = disk.lying_for;
  if (has(DiskAspect::rot)) out.bit_rot = Ratio{1, 1'000'000};  // at 0, no override is read
  return out;
}

// A node behind the clients has no name, so its clock becomes the default, and all others are
// listed.
ClockConfig quiet_clocks(const std::vector<ClockSetting>& wrong, const Groups& nodes) {
  const auto has_name = [&](NodeId node) { return nodes.find(nodes.name(node)) == node; };
  ClockConfig out;
  for (const ClockSetting& clock : wrong) {
    if (has_name(clock.node)) {
      out.nodes.push_back(clock);
      continue;
    }
    out.skew_low = out.skew_high = clock.skew;
    out.drift_low_ppm = out.drift_high_ppm = clock.drift_ppm;
  }
  const bool has_default = out.nodes.size() < wrong.size();
  for (NodeId node(0); has_default && has_name(node); ++node.value) {
    const auto is_its = [&](const ClockSetting& clock) { return clock.node == node; };
    if (std::none_of(wrong.begin(), wrong.end(), is_its)) out.nodes.push_back({node, {}, 0});
  }
  return out;
}

void set_unless_empty(Value& tree, const char* key, Value value) {
  tree.erase(key);
  if (!value.items.empty()) tree.set(key, std::move(value));
}

Tolerance tolerance_of(const Protocol& protocol, const ClusterPlan& plan) {
  Tolerance out = protocol.tolerates;
  if (protocol.adjust_tolerance) protocol.adjust_tolerance(plan, out);
  return out;
}

}  // namespace

std::vector<FaultRule> every_rule_of(const Scenario& scenario) {
  std::vector<FaultRule> out = scenario.faults;
  out.insert(out.end(), scenario.swarm.rules.begin(), scenario.swarm.rules.end());
  if (!scenario.story) return out;
  for (const StoryEntry& entry : scenario.story->entries) {
    if (!entry.fault.example) continue;
    if (scenario.story->is_workload && !entry.is_added && !scenario.story->is_tolerated(entry))
      continue;
    Target* target = out.emplace_back(*entry.fault.example).action.target();
    if (target != nullptr && !entry.fault.refs.empty()) *target = {TargetKind::any, {}};
  }
  return out;
}

bool depends_on_timing(const Scenario& scenario, const Registry& registry) {
  return std::any_of(scenario.groups.begin(), scenario.groups.end(), [&](const auto& group) {
    const Protocol& protocol = *registry.find(group.protocol);
    const Tolerance tolerance = tolerance_of(protocol, group.plan);
    return !tolerance.long_delays || !tolerance.pauses ||
           (protocol.assumes_synchrony && protocol.assumes_synchrony(group.plan));
  });
}

// A distribution's longest time may be very rare, so the recorded run must have had it too.
std::optional<Synchrony> synchrony_of(const Scenario& failing, const Recording& recording,
                                      const Registry& registry) {
  if (!depends_on_timing(failing, registry)) return std::nullopt;
  Synchrony out{std::min(failing.disk.latency.longest(), recording.longest_write),
                recording.interrupted};
  for (const ScenarioGroup& group : failing.groups) {
    out.partial_broadcasts &=
        tolerance_of(*registry.find(group.protocol), group.plan).partial_broadcasts;
  }
  return out;
}

std::set<std::string> timed_properties(const Scenario& scenario, const Registry& registry) {
  std::set<std::string> out;
  for (const ScenarioGroup& group : scenario.groups) {
    for (const PropertyEntry& entry : registry.find(group.protocol)->properties) {
      const bool on = std::count(group.properties.begin(), group.properties.end(), entry.name) > 0;
      if (!on || entry.kind == PropertyKind::sometimes) continue;
      const std::unique_ptr<Property> property = entry.make(group.plan);
      if (property->measures_time() || property->asks_for_progress()) out.insert(entry.name);
    }
  }
  return out;
}

bool has_free_crashes(const Scenario& scenario) {
  const std::vector<FaultRule> rules = every_rule_of(scenario);
  return std::any_of(rules.begin(), rules.end(), [](const FaultRule& rule) {
    return row_of(rule.action).crashes_node() && rule.trigger.kind == TriggerKind::every;
  });
}

std::vector<LinkRules> link_rules(const Scenario& original, const Scenario& failing,
                                  const Recording& recording, const Registry& registry) {
  uint32_t nodes = 0;
  for (const auto& table : make_cast(prepare_run(failing, registry).spec).tables) {
    nodes += table->size();
  }
  LinkRules everywhere = rules_of_every_link(original);
  if (original.network.links.empty()) {
    everywhere.loses = everywhere.loses || rules_of_config(original.network.all).loses;
    everywhere.reorders = everywhere.reorders || rules_of_config(original.network.all).reorders;
  }
  const bool may_lose = !depends_on_timing(failing, registry);
  const bool tolerates_loss =
      std::all_of(failing.groups.begin(), failing.groups.end(), [&](const ScenarioGroup& group) {
        return tolerance_of(*registry.find(group.protocol), group.plan).loss;
      });
  Network network;
  network.reset(nodes, failing.network);
  std::vector<LinkRules> out(size_t{nodes} * nodes);
  for (uint32_t i = 0; i < out.size(); ++i) {
    const std::pair link{NodeId(i / nodes), NodeId(i % nodes)};
    if (link.first == link.second) {
      out[i].longest = recording.longest_wait;
      out[i].waits_for_younger = recording.overtook.contains(link);
      continue;
    }
    const LinkConfig& config = network.link(link.first, link.second);
    const LinkRules own = rules_of_config(config);
    out[i].loses = may_lose && (everywhere.loses || own.loses || recording.lost.count(link) > 0);
    const auto dropped = recording.dropped_types.find(link);
    if (may_lose && tolerates_loss && dropped != recording.dropped_types.end())
      out[i].lost_types.insert(dropped->second.begin(), dropped->second.end());
    out[i].longest = std::min(config.delay.longest(), recording.longest_delay);
    out[i].reorders =
        !config.fifo && (everywhere.reorders || own.reorders || recording.overtook.count(link) > 0);
  }
  return out;
}

std::vector<bool> punctual_nodes(const Scenario& original, const Scenario& failing,
                                 const RunSpec& spec) {
  const Cast cast = make_cast(spec);
  std::vector<bool> out;
  for (const auto& table : cast.tables) out.resize(out.size() + table->size(), true);
  for (const Scenario* scenario : {&original, &failing}) {
    for (const FaultRule& rule : every_rule_of(*scenario)) {
      for (NodeId node(0); delays_timers(rule) && node.value < out.size(); ++node.value) {
        if (!may_select(*rule.action.target(), scenario->nodes, cast.groups, node)) continue;
        for (const NodeId id : cast.groups.whole_hosts({node})) out[id.value] = false;
      }
    }
  }
  if (!spec.overrides) return out;
  for (const auto& [site, value] : *spec.overrides) {
    const auto aspect = static_cast<ClockAspect>(site.aspect);
    const bool delays = site.stream == Stream::clock &&
                        (aspect == ClockAspect::late || aspect == ClockAspect::after) &&
                        value > static_cast<uint64_t>(kNegligibleDelay.ns);
    if (delays && site.a < out.size()) out[site.a] = false;
  }
  return out;
}

std::vector<NodeId> byzantine_servers(const Scenario& quiet) {
  return quiet.faults.empty() ? std::vector<NodeId>() : quiet.faults.front().action.target()->nodes;
}

void set_byzantine_servers(Value& tree, const std::vector<NodeId>& servers, const Scenario& names) {
  if (servers.empty()) return tree.erase("faults");
  FaultRule rule;
  rule.action = faults::Byzantine{.target = {TargetKind::nodes, servers},
                                  .behaviours = std::vector<faults::Byzantine::Behaviour>()};
  tree.set("faults", Value::array({write_fault(rule, {names.nodes, names.network, names.disk})}));
}

Scenario quiet_scenario(const Scenario& failing, const Recording& recording, bool heals,
                        const Registry& registry) {
  Value tree = failing.tree;
  for (const char* key : {"faults", "overrides", "machines", "fault_semantics", "explore", "reach",
                          "about", "expect", "repro", "buggify", "keep_faults"}) {
    tree.erase(key);
  }
  if (failing.story && !recording.steps.empty())
    list_actions(tree, failing, recording);  // no script
  set_byzantine_servers(tree, recording.byzantine, failing);
  if (Value* regions = tree.find("regions")) {
    for (Value& region : regions->items) region.erase("latency");
  }
  set_unless_empty(tree, "network",
                   write_network(quiet_links(failing.network, heals), failing.nodes));
  set_unless_empty(tree, "disk", write_disk(quiet_disk(failing.disk, recording.steps)));
  set_unless_empty(tree, "clocks",
                   write_clocks(quiet_clocks(recording.clocks, failing.nodes), failing.nodes));
  shrinking::exclude_properties(tree, timed_properties(failing, registry));
  if (!heals) {
    tree.set("liveness", Value::boolean(false));
    return read_scenario(std::move(tree), failing.source, registry);
  }
  // The steps may end before the protocol has started up, or before a job has done any work.
  const bool is_job = registry.find(failing.group().protocol)->workloads.empty();
  const Duration total = failing.duration + failing.liveness.bound;
  const Duration bound = is_job ? total : std::min(total, LivenessSpec{}.bound);
  if (bound > failing.liveness.bound) {
    tree.set("liveness", Value::object()
                             .with("bound", Codec<Duration>::write(bound))
                             .with("grace", Codec<Duration>::write(failing.liveness.grace)));
  }
  return read_scenario(std::move(tree), failing.source, registry);
}

Value timed_scenario(const Scenario& quiet, const Timetable& timetable, const RunSpec& spec) {
  Value tree = quiet.tree, faults = Value::array();
  for (const FaultRule& rule : timetable.faults) {
    faults.items.push_back(write_fault(rule, {quiet.nodes, quiet.network, quiet.disk}));
  }
  set_unless_empty(tree, "faults", std::move(faults));
  set_unless_empty(tree, "overrides",
                   write_overrides(timetable.overrides, SiteNames(make_cast(spec))));
  if (quiet.story) time_actions(tree, *quiet.story, timetable);
  tree.set("duration", Codec<Duration>::write(timetable.duration));
  return tree;
}

}  // namespace ordain::stepwise
