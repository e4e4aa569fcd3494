#include "sim/explore/shrink/exposure.h"

#include <algorithm>
#include <limits>

#include "sim/base/strings.h"
#include "sim/fault/fault_table.h"

namespace ordain::shrinking {
namespace {

constexpr Time kNoEnd{std::numeric_limits<int64_t>::max()};

Time end_of(const StruckFault& fault) {
  return fault.lasts.ns > 0 ? fault.time + fault.lasts : kNoEnd;
}

// Returns the triggers that wait for a fact or a message, by the rule's id.
std::map<uint32_t, const Trigger*> waiting_triggers(const Scenario& scenario) {
  std::map<uint32_t, const Trigger*> out;
  const auto add = [&](const FaultRule& rule, uint32_t id) {
    const Trigger& trigger = rule.trigger;
    if (!trigger.step.empty() && trigger.times == 1) return;  // an aim, not a wait for recovery
    if (trigger.message ? !trigger.message->sampled : trigger.kind == TriggerKind::fact) {
      out[id] = &trigger;
    }
  };
  for (uint32_t i = 0; i < scenario.faults.size(); ++i) {
    add(scenario.faults[i], scenario.faults[i].id == kByPlace ? i : scenario.faults[i].id);
  }
  for (uint32_t i = 0; i < scenario.swarm.rules.size(); ++i) {
    add(scenario.swarm.rules[i], kFirstSwarmRule + i);
  }
  return out;
}

// A node's final crash also ends its partition: scenarios use that pair for messages that are lost
// in a crash.
bool ends_exposure(const FaultRow& fault, bool is_final, const FaultRow& earlier) {
  return earlier.ended_by == (is_final && fault.crashes_node() ? FaultKind::heal : fault.kind);
}

bool restarts_node(const Action& action) { return kind_of(action) == FaultKind::restart; }

// Of a partition, these are the nodes that it separates from the largest side.
std::vector<NodeId> affected_nodes(const StruckFault& fault) {
  const auto* partition = fault.action.as<faults::Partition>();
  if (partition == nullptr) return fault.nodes;
  std::vector<NodeId> out;
  if (partition->shape == PartitionShape::symmetric) {
    const auto& sides = partition->groups;
    const auto largest =
        std::max_element(sides.begin(), sides.end(),
                         [](const auto& a, const auto& b) { return a.size() < b.size(); });
    for (auto side = sides.begin(); side != sides.end(); ++side) {
      if (side != largest) out.insert(out.end(), side->begin(), side->end());
    }
  } else if (partition->shape != PartitionShape::ring) {
    out = partition->target.nodes;
  }
  if (out.empty()) out.push_back(kNoNode);
  return out;
}

std::string shape_of(const Action& action) {
  const auto* partition = action.as<faults::Partition>();
  if (partition == nullptr || partition->shape == PartitionShape::isolate ||
      partition->shape == PartitionShape::symmetric) {
    return "";
  }
  return " " + std::string(enum_name(partition->shape));
}

void note_single_delay(const Action& action, Exposure& exposure) {
  if (!awaits_single_message(action)) return;
  Duration& longest = exposure.longest["single " + std::string(action.text().name)];
  longest = std::max({longest, message_fault(action)->by, message_fault(action)->longest});
}

// Follows a run's faults in the order in which they struck.
class ExposureMeter {
 public:
  explicit ExposureMeter(const Scenario& scenario)
      : nodes_(scenario.nodes),
        waiting_(waiting_triggers(scenario)),
        restarts_(std::any_of(scenario.faults.begin(), scenario.faults.end(),
                              [](const auto& rule) { return restarts_node(rule.action); })) {}

  void add(const StruckFault& fault) {
    const FaultRow& row = row_of(fault.action);
    const bool is_final = !restarts_ && fault.lasts.ns == 0;
    close(fault.time, [&](const Span& span) {
      const bool named = fault.action.target() == nullptr ||
                         std::count(fault.nodes.begin(), fault.nodes.end(), span.node) > 0;
      return span.end < fault.time || (ends_exposure(row, is_final, *span.row) && named);
    });
    note_single_delay(fault.action, out_);
    if (!fault.action.lasts()) return;
    const std::string action(fault.action.text().name), kind = action + shape_of(fault.action);
    const Time end = end_of(fault);
    for (const NodeId node : affected_nodes(fault)) {
      if (row.stops_node()) note_stop(fault, node);
      const bool covered = std::any_of(open_.begin(), open_.end(), [&](const Span& span) {
        return span.node == node && span.kind == kind && span.end >= end;
      });
      if (!covered) open_.push_back({&row, action, kind, node, fault.time, end});
    }
    count(kind, [&](const Span& span) { return span.kind == kind; });
    if (row.stops_node()) {
      count(kDown, [](const Span& span) { return span.row->stops_node(); });
    }
  }

  Exposure finish(Time end) {
    for (const Span& span : open_) {
      if (span.end == kNoEnd) out_.never_undone.insert(span.action);
    }
    close(end, [](const Span&) { return true; });
    return std::move(out_);
  }

 private:
  static constexpr const char* kDown = "down";

  // One fault in force on one node.
  struct Span {
    const FaultRow* row;
    std::string action, kind;
    NodeId node;
    Time begin, end;
  };

  template <class Ended>
  void close(Time now, Ended ended) {
    for (const Span& span : open_) {
      if (!ended(span)) continue;
      const Time end = std::min(span.end, now);
      out_.longest[span.action] = std::max(out_.longest[span.action], end - span.begin);
      if (span.row->takes_node_down()) restarted_[span.node] = end;
    }
    std::erase_if(open_, ended);
  }

  void note_stop(const StruckFault& fault, NodeId node) {
    if (nodes_.is_server(node) && nodes_[nodes_.of(node)].first == node.value) {
      out_.on_first_server.emplace(fault.action.text().name);
    }
    if (!row_of(fault.action).crashes_node() || waiting_.count(fault.id.rule) > 0) return;
    for (const auto& [other, time] : restarted_) {
      if (other == node) continue;
      out_.shortest_recovery = std::min(out_.shortest_recovery, fault.time - time);
    }
  }

  // Counts the nodes of the chosen spans, in the world and in each group.
  template <class Chosen>
  void count(const std::string& kind, Chosen chosen) {
    std::set<NodeId> affected;
    for (const Span& span : open_) {
      if (chosen(span)) affected.insert(span.node);
    }
    out_.at_once[kind] = std::max<uint64_t>(out_.at_once[kind], affected.size());
    std::map<uint16_t, uint64_t> by_group;
    for (const NodeId node : affected) {
      if (node.valid() && nodes_.is_server(node)) ++by_group[nodes_.of(node)];
    }
    for (const auto& [group, servers] : by_group) {
      uint64_t& most = out_.at_once[kind + " in a group"];
      most = std::max(most, servers);
      if (kind == kDown && 2 * servers >= nodes_[group].servers) out_.majority_down = true;
    }
  }

  const Groups& nodes_;
  std::map<uint32_t, const Trigger*> waiting_;
  bool restarts_;  // some rule restarts nodes, so no crash is known to be final
  std::vector<Span> open_;
  std::map<NodeId, Time> restarted_;
  Exposure out_;
};

}  // namespace

Exposure exposure_of(const Scenario& scenario, const RunResult& result) {
  ExposureMeter meter(scenario);
  for (const StruckFault& fault : result.struck) meter.add(fault);
  return meter.finish(std::min(result.virtual_time, Time{scenario.duration.ns}));
}

void add_byzantine_excess(const Scenario& scenario, const Registry& registry,
                          const RunResult& result, Exposure& exposure) {
  std::map<uint16_t, std::set<NodeId>> byzantine, faulty;
  for (const StruckFault& fault : result.struck) {
    if (!fault.action.as<faults::Byzantine>() && !row_of(fault.action).crashes_node()) continue;
    for (const NodeId node : fault.nodes) {
      if (fault.action.as<faults::Byzantine>()) byzantine[scenario.nodes.of(node)].insert(node);
      if (scenario.nodes.is_server(node)) faulty[scenario.nodes.of(node)].insert(node);
    }
  }
  for (const auto& [number, servers] : byzantine) {
    const ScenarioGroup& group = scenario.groups[number];
    const uint64_t tolerated = registry.find(group.protocol)->tolerated_byzantine(group.plan);
    const auto note = [&](const char* kind, uint64_t count) {
      if (count > tolerated)
        exposure.at_once[kind] = std::max(exposure.at_once[kind], count - tolerated);
    };
    note("excess Byzantine", servers.size());
    note("excess faulty", faulty[number].size());
    note("no tolerance", 1);  // such a cluster fails for trivial reasons
  }
}

void add_untolerated_partitions(const Scenario& scenario, const Registry& registry,
                                const RunResult& result, Exposure& exposure) {
  const auto tolerates = [&](const ScenarioGroup& group) {
    const Protocol& protocol = *registry.find(group.protocol);
    Tolerance own = protocol.tolerates;
    if (protocol.adjust_tolerance) protocol.adjust_tolerance(group.plan, own);
    return own.partitions;
  };
  if (std::all_of(scenario.groups.begin(), scenario.groups.end(), tolerates)) return;
  for (const StruckFault& fault : result.struck) {
    if (fault.action.as<faults::Partition>() == nullptr) continue;
    for (const NodeId node : affected_nodes(fault)) {
      const auto outlasts_it = [&](const StruckFault& other) {
        return row_of(other.action).crashes_node() &&
               std::count(other.nodes.begin(), other.nodes.end(), node) > 0 &&
               other.time <= end_of(fault) && end_of(other) >= end_of(fault);
      };
      if (std::none_of(result.struck.begin(), result.struck.end(), outlasts_it))
        exposure.at_once["untolerated partition"] = 1;
    }
  }
}

void add_permitted(const Scenario& scenario, Exposure& exposure) {
  std::vector<FaultRule> rules = scenario.faults;
  rules.insert(rules.end(), scenario.swarm.rules.begin(), scenario.swarm.rules.end());
  for (const FaultRule& rule : rules) {
    const std::string action(rule.action.text().name);
    exposure.longest[action] = std::max(exposure.longest[action], rule.for_high);
    note_single_delay(rule.action, exposure);
    const FaultRow& row = row_of(rule.action);
    std::erase_if(exposure.never_undone, [&](const std::string& open) {
      return ends_exposure(row, rule.for_high.ns == 0, *find_fault_row(open));
    });
    const auto* partition = rule.action.as<faults::Partition>();
    if (partition != nullptr && partition->shape == PartitionShape::random) {  // it may isolate one
      for (const char* kind : {"partition", "partition in a group"}) {
        exposure.at_once[kind] = std::max<uint64_t>(exposure.at_once[kind], 1);
      }
    }
    if (!row.stops_node()) continue;
    for (const TargetKind kind : {TargetKind::any, TargetKind::all, TargetKind::majority,
                                  TargetKind::minority, TargetKind::leader}) {
      if (rule.action.target()->kind == kind) exposure.on_first_server.insert(action);
    }
  }
  for (const std::string& action : exposure.never_undone) exposure.longest[action] = kForever;
}

bool has_chained_faults(const Scenario& scenario, const Registry& registry,
                        const RunResult& result) {
  const std::map<uint32_t, const Trigger*> waiting = waiting_triggers(scenario);
  std::vector<const FactType*> recovered = scenario.max_down.recovering_until;
  for (const ScenarioGroup& group : scenario.groups) {
    recovered.push_back(registry.find(group.protocol)->recovered);
  }
  std::erase(recovered, nullptr);
  std::set<Time> restarts{kNoEnd};
  std::set<uint32_t> seen;
  for (const StruckFault& fault : result.struck) {
    if (const auto rule = waiting.find(fault.id.rule); rule != waiting.end()) {
      const Trigger& trigger = *rule->second;
      const bool first_stop =
          seen.insert(fault.id.rule).second && row_of(fault.action).stops_node();
      const bool at_restart = trigger.after_low == trigger.after_high &&
                              restarts.contains(Time{fault.time.ns - trigger.after_low.ns});
      const bool recovery = at_restart || is_listed(trigger.fact.type, recovered);
      if ((first_stop || recovery) && fault.time >= *restarts.begin()) return true;
    }
    if (restarts_node(fault.action) ||
        (row_of(fault.action).crashes_node() && fault.lasts.ns > 0)) {
      restarts.insert(fault.time + fault.lasts);
    }
  }
  return false;
}

}  // namespace ordain::shrinking
