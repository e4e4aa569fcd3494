#include "sim/scenario/fault_writer.h"

#include "sim/fault/comparison.h"
#include "sim/fault/sampled_rules.h"
#include "sim/scenario/action_text.h"
#include "sim/scenario/config_tables.h"
#include "sim/scenario/fault_text.h"
#include "sim/scenario/json_reader.h"
#include "sim/scenario/story/message_pattern.h"

namespace ordain {
namespace {

template <class T>
Value range(T low, T high) {
  return Codec<Pair<T>>::write({low, high});
}

class FaultWriter {
 public:
  explicit FaultWriter(const WriteContext& context) : context_(context) {}

  Value write(const FaultRule& rule) const {
    Value out = Value::object();
    if (rule.id != kByPlace) out.set("id", Value::number(int64_t{rule.id}));
    if (!rule.name.empty()) out.set("name", Value::string(rule.name));
    write_trigger(rule.trigger, out);
    if (!is_in_every_run(rule)) out.set("share_of_runs", Codec<Ratio>::write(rule.share_of_runs));
    out.set(rule.action.text().name, write_action(rule.action, context_));
    if (rule.for_high.ns > 0) out.set("for", range(rule.for_low, rule.for_high));
    if (rule.await_error_until)
      out.set("await_error_until", Codec<Time>::write(*rule.await_error_until));
    if (rule.crash_point) out.set("crash_point", crash_point(*rule.crash_point));
    if (rule.loss_seed != 0) out.set("loss_seed", Value::number(int64_t{rule.loss_seed}));
    const auto* stop = rule.action.as<faults::Crash>();
    if (stop != nullptr && stop->unsent_to) write_unsent(*stop->unsent_to, out);
    if (stop != nullptr && stop->damage) {
      const FileDamage usual;
      out.set("damage", fault_text::damage_table()->write(&*stop->damage, &usual));
    }
    return out;
  }

 private:
  Value node(NodeId node) const { return Value::string(context_.nodes.name(node)); }

  // A protocol's own nodes, such as an operator, may have no name in the scenario.
  void write_unsent(Target missed, Value& out) const {
    const Groups& nodes = context_.nodes;
    std::erase_if(missed.nodes, [&](NodeId id) { return nodes.find(nodes.name(id)) != id; });
    if (missed.kind == TargetKind::nodes && missed.nodes.empty()) return;
    out.set("unsent_to", write_target(missed, context_));
  }

  void write_trigger(const Trigger& trigger, Value& out) const {
    switch (trigger.kind) {
      case TriggerKind::at:
        out.set("at", Codec<Time>::write(trigger.at));
        break;
      case TriggerKind::every:
        out.set("every", range(trigger.every_low, trigger.every_high));
        if (trigger.at.ns != 0) out.set("from", Codec<Time>::write(trigger.at));
        if (trigger.times != 0) out.set("times", Value::number(int64_t{trigger.times}));
        break;
      case TriggerKind::fact:
        out.set("when", when(trigger));
        break;
    }
    if (trigger.after_high.ns > 0) out.set("after", range(trigger.after_low, trigger.after_high));
  }

  Value crash_point(const CrashPointPattern& pattern) const {
    Value out = Value::object();
    if (pattern.call) out.set("call", Value::string(std::string(enum_name(*pattern.call))));
    if (!pattern.file.empty()) out.set("file", Value::string(pattern.file));
    if (pattern.node) out.set("node", node(*pattern.node));
    if (pattern.nth) out.set("nth", Value::number(int64_t{*pattern.nth}));
    if (pattern.after_restart) out.set("after_restart", Value::boolean(true));
    if (pattern.tearable) out.set("tearable", Value::boolean(true));
    if (pattern.kept_pages) out.set("kept_pages", Value::number(int64_t{*pattern.kept_pages}));
    if (pattern.within != CrashPointPattern().within) {
      out.set("within", Codec<Duration>::write(pattern.within));
    }
    return out;
  }

  Value when(const Trigger& trigger) const {
    const FactPattern& fact = trigger.fact;
    Value out = Value::object();
    if (const MessageTrigger* message = trigger.message.get()) {
      write_message_pattern(message->pattern, message->at_receiver ? "received" : "sent", out);
      if (message->from) out.set("from", write_target(*message->from, context_));
      if (message->to) out.set("to", write_target(*message->to, context_));
      if (message->sampled) out.set("sampled", Value::boolean(true));
    } else if (!trigger.step.empty()) {
      out.set("step", Value::string(trigger.step));
      if (trigger.after_writes)
        out.set("after_writes", Value::number(int64_t{*trigger.after_writes}));
    } else {
      out.set("fact", Value::string(std::string(fact.type->name)));
    }
    if (fact.node.valid()) out.set("node", node(fact.node));
    if (fact.group != kAnyGroup) {
      out.set("in", Value::string(context_.nodes[fact.group].name));
    }
    Value where = Value::object();
    for (const FactCondition& condition : fact.where) {
      const std::string field(fact.type->field_names[condition.field]);
      Value* known = where.find(field);
      Value& signs = known != nullptr ? *known : where.set(field, Value::object());
      const Value bound = condition.test ? read_json(condition.text, "where")
                                         : Codec<uint64_t>::write(condition.value);
      if (bound.keys.empty() || condition.comparison != Comparison::equal) {
        signs.set(kComparisonSigns.at(static_cast<size_t>(condition.comparison)), bound);
      } else {
        signs = bound;
      }
    }
    if (!where.keys.empty()) out.set("where", std::move(where));
    if (trigger.nth != 1) out.set("nth", Value::number(int64_t{trigger.nth}));
    if (trigger.times != 1) out.set("times", Value::number(int64_t{trigger.times}));
    return out;
  }

  const WriteContext& context_;
};

}  // namespace

Value write_fault(const FaultRule& rule, const WriteContext& context) {
  return FaultWriter(context).write(rule);
}

Value write_nodes(const std::vector<NodeId>& nodes, const Groups& names) {
  Value out = Value::array();
  for (NodeId node : nodes) out.items.push_back(Value::string(names.name(node)));
  return nodes.size() == 1 ? out.items.front() : out;
}

Value write_network(const NetworkConfig& network, const Groups& nodes) {
  const LinkConfig usual;
  Value out = link_table()->write(&network.all, &usual);
  if (network.links.empty()) return out;
  Value& links = out.set("links", Value::array());
  for (const LinkRule& rule : network.links) {
    Value& written = links.items.emplace_back(Value::object());
    if (!rule.from.empty()) written.set("from", write_nodes(rule.from, nodes));
    if (!rule.to.empty()) written.set("to", write_nodes(rule.to, nodes));
    const Value changes = link_table()->write(&rule.config, &network.all);
    for (size_t i = 0; i < changes.items.size(); ++i) {
      written.set(changes.keys[i].name, changes.items[i]);
    }
    // A rule without a delay would be read back with the latency of its regions.
    if (!nodes.regions().empty())
      written.set("delay", Codec<Distribution>::write(rule.config.delay));
  }
  return out;
}

Value write_disk(const DiskConfig& disk) {
  const DiskConfig usual;
  return disk_table()->write(&disk, &usual);
}

Value write_clocks(const ClockConfig& clocks, const Groups& names) {
  const ClockConfig usual;
  ClockConfig ranges = clocks;
  ranges.nodes.clear();
  Value out = clock_table()->write(&ranges, &usual);
  if (clocks.nodes.empty()) return out;
  Value& nodes = out.set("nodes", Value::array());
  for (const ClockSetting& setting : clocks.nodes) {
    Value& written = nodes.items.emplace_back(Value::object());
    written.set("node", Value::string(names.name(setting.node)));
    if (setting.skew.ns != 0) written.set("skew", Codec<Duration>::write(setting.skew));
    if (setting.drift_ppm != 0) written.set("drift_ppm", Value::number(setting.drift_ppm));
  }
  return out;
}

}  // namespace ordain
