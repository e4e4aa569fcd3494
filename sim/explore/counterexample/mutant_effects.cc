#include "sim/explore/counterexample/mutant_effects.h"

#include <algorithm>
#include <map>
#include <set>

#include "sim/base/interrupted.h"
#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/explore/counterexample/step_fields.h"
#include "sim/explore/counterexample/step_summary.h"
#include "sim/explore/counterexample/step_wording.h"
#include "sim/platform/run_ahead.h"
#include "sim/run/export/event_sentence.h"
#include "sim/run/export/event_text.h"
#include "sim/run/export/run_values.h"
#include "sim/scenario/prepared_run.h"
#include "sim/scenario/without_mutants.h"

namespace ordain {
namespace {

constexpr size_t kLongestEffectValue = 40, kMostEffectFields = 3;
constexpr size_t kBriefEffects = 2 * kSummaryWidth - 10, kFullEffects = 320;  // bytes

// Something that a step does: "sends Vote" to a node with a message's fields, or a sentence.
struct StepAction {
  std::string text;
  NodeId to{};
  ValueTree fields{};
  bool awaits_disk = false;
  std::string own_fields{};  // those that differ in the other version
  friend bool operator==(const StepAction& a, const StepAction& b) {
    return a.text == b.text && a.to == b.to && a.fields.root() == b.fields.root() &&
           a.awaits_disk == b.awaits_disk;
  }
};

// One of the two versions of a step.
struct StepVersion {
  std::vector<StepAction> actions;
  ValueTree state;
  std::vector<std::string>
      disk_order{};  // the texts of its actions on the disk, without repetitions
};

void add_timers(const World& world, NodeId node, const Names& names, StepVersion& out) {
  for (const TimerSlot& timer : world.timers(node).slots()) {
    if (!timer.armed()) continue;
    out.actions.push_back({"its " + names.timer(node, timer.name) + " timer is due at " +
                           format_seconds(timer.deadline.ns)});
  }
}

// Returns the node's events of this step, and then the sends and facts that wait for its disk.
std::vector<std::pair<TraceEvent, bool>> done_and_waiting(const World& world, NodeId node) {
  std::vector<std::pair<TraceEvent, bool>> out;
  for (const TraceEvent& event : world.trace().events()) {
    if (event.node == node) out.emplace_back(event, false);
  }
  const Barrier* barrier = world.barrier(node);
  if (barrier == nullptr) return out;
  for (const Effect& effect : barrier->held.effects) {
    if (effect.kind != EffectKind::send && effect.kind != EffectKind::fact) continue;
    TraceEvent event;
    event.kind = effect.kind == EffectKind::send ? EventKind::send : EventKind::fact;
    event.node = node;
    event.peer = effect.to;
    event.channel = effect.channel;
    event.payload = effect.payload;
    if (effect.kind == EffectKind::fact) event.fact = barrier->held.facts[effect.number];
    out.emplace_back(std::move(event), true);
  }
  return out;
}

StepVersion version_of(const World& world, NodeId node, const std::vector<Effect>& writes,
                       const Names& names, const Narrator& narrator) {
  const auto fields_of = [&](const Payload& payload, uint16_t channel) {
    return message_tree(payload, channel, names, JsonUse::long_text);
  };
  StepVersion out{{}, state_tree(world, node)};
  for (const auto& [event, waits] : done_and_waiting(world, node)) {
    if (event.kind == EventKind::send && event.payload) {
      out.actions.push_back({"sends " + std::string(event.payload.name()), event.peer,
                             fields_of(event.payload, event.channel), waits});
    } else if (event.kind == EventKind::operation) {
      out.actions.push_back({event_sentence(event, names)});
    } else if (event.kind == EventKind::fact && !event.fact.is_bookkeeping()) {
      out.actions.push_back({fact_sentence(event, names, narrator), kNoNode, {}, waits});
    }
  }
  const size_t first_write = out.actions.size();
  for (const Effect& write : writes) {
    if (write.to != node) continue;
    if (!write.payload) {
      out.actions.push_back({write.kind == EffectKind::flush ? "syncs" : "truncates its log"});
      continue;
    }
    const char* verb = write.urgent ? "does not wait for its write of " : "writes ";
    out.actions.push_back({verb + std::string(write.payload.name()), kNoNode,
                           fields_of(write.payload, write.channel)});
  }
  for (size_t i = first_write; i < out.actions.size(); ++i) {
    const std::string& text = out.actions[i].text;
    if (out.disk_order.empty() || out.disk_order.back() != text) out.disk_order.push_back(text);
  }
  add_timers(world, node, names, out);
  return out;
}

// Describes the fields in which two values differ by those of the first: "term=1". With the value
// `before` the step, a field reads "term: 2 -> 1" or "term stays 2".
std::vector<std::string> differing_fields(const ValueTree& own, const ValueTree& other,
                                          ValueRef before = {}) {
  const auto changes_from = [&](ValueRef value) {
    return shown_changes(value, own.root(), kLongestEffectValue);
  };
  const std::vector<ShownChange> changes = changes_from(before ? before : own.root());
  std::vector<std::string> out, lacking;
  for (const ShownChange& found : simplest_changes(changes_from(other.root()), kMostEffectFields)) {
    const FieldChange& field = found.brief;
    if (field.after.empty()) lacking.push_back(field.path + " lacks " + field.before);
    if (field.after.empty() || field.after == field.before) continue;
    const auto change = std::find_if(changes.begin(), changes.end(),
                                     [&](const ShownChange& one) { return one.overlaps(found); });
    const bool is_same = change != changes.end() && change->places == found.places &&
                         change->brief.after == field.after && !change->is_new;
    const bool stays = before && change == changes.end();
    const char* verb = field.before.empty() ? " has " : stays ? " stays " : "=";
    const std::string path = field.path.empty() ? "value" : field.path;
    out.push_back(is_same ? FieldChange{path, change->brief.before, field.after}.text()
                          : path + verb + field.after);
  }
  return out.empty() ? lacking : out;
}

// Describes what only `own` does. Messages that differ only in their receivers share a phrase.
std::vector<std::string> own_actions(const StepVersion& own, std::vector<StepAction> others,
                                     const Names& names) {
  std::vector<StepAction> left;
  for (const StepAction& action : own.actions) {
    const auto same = std::find(others.begin(), others.end(), action);
    same == others.end() ? left.push_back(action) : static_cast<void>(others.erase(same));
  }
  for (StepAction& action : left) {
    const auto similar = std::find_if(others.begin(), others.end(), [&](const StepAction& other) {
      return other.text == action.text && other.to == action.to;
    });
    action.awaits_disk = action.awaits_disk && similar != others.end() && !similar->awaits_disk;
    action.own_fields =
        similar == others.end() ? "" : join(differing_fields(action.fields, similar->fields), ", ");
  }
  std::vector<std::string> out;
  while (!left.empty()) {
    const StepAction first = left.front();
    std::vector<NodeId> receivers;
    std::erase_if(left, [&](const StepAction& action) {
      const bool is_alike = action.text == first.text && action.own_fields == first.own_fields &&
                            action.awaits_disk == first.awaits_disk;
      if (is_alike && action.to.valid() &&
          std::find(receivers.begin(), receivers.end(), action.to) == receivers.end())
        receivers.push_back(action.to);
      return is_alike;
    });
    out.push_back(first.text +
                  (receivers.empty() ? "" : " to " + node_list(receivers, names, ", ")) +
                  (first.own_fields.empty() ? "" : " with " + first.own_fields) +
                  (first.awaits_disk ? " only once its write is durable" : ""));
  }
  return out;
}

// Actions come before the last of the fields. A phrase that does not fit is left out.
std::string differences(const StepVersion& own, const StepVersion& other, const ValueTree& before,
                        size_t room, const Names& names) {
  std::vector<std::string> parts = differing_fields(own.state, other.state, before.root());
  const std::vector<std::string> actions = own_actions(own, other.actions, names);
  parts.insert(parts.end() - (parts.size() == kMostEffectFields ? 1 : 0), actions.begin(),
               actions.end());
  if (own.disk_order.size() > 1 && other.disk_order.size() > 1 &&
      own.disk_order != other.disk_order) {
    std::erase_if(parts, [&](const std::string& part) { return is_listed(part, own.disk_order); });
    parts.push_back(join(own.disk_order, ", then "));
  }
  std::string out;
  bool is_cut = false;
  for (const std::string& part : parts) {
    const bool fits = out.empty() || out.size() + part.size() <= room;
    if (fits) out += (out.empty() ? "" : "; ") + shortened_values(single_line(part), room);
    is_cut = is_cut || !fits;
  }
  return is_cut ? out + "; ..." : out;
}

// Returns nothing if no difference is visible.
std::vector<StepReport> compare_versions(const StepVersion& mutant, const StepVersion& correct,
                                         const ValueTree& before, size_t room, const Names& names) {
  const std::string wrong = differences(mutant, correct, before, room, names);
  const std::string right = differences(correct, mutant, before, room, names);
  if (wrong == right) return {};
  return {{"mutant", wrong.empty() ? "omits what correct code does here" : wrong},
          {"correct", right.empty() ? "does none of that in this step" : right}};
}

// A step needs no explanation that repeats an earlier one. One without a visible difference shows
// an earlier effect: it is explained only if it is a restart, or if no other step is.
void drop_idle_explanations(std::vector<TracedStep>& steps) {
  const bool has_difference = std::any_of(steps.begin(), steps.end(), [](const TracedStep& step) {
    return !step.mutant_reports.empty();
  });
  std::set<std::string> texts;
  for (TracedStep& step : steps) {
    std::vector<StepReport>& reports = step.mutant_reports;
    if (!step.explains_mutant) continue;
    if (reports.empty() && (!has_difference || step.trigger.kind == EventKind::start))
      step.mutant_details = reports = {{"mutant", "takes effect here"}};
    step.explains_mutant =
        !reports.empty() && texts.insert(reports.front().text + reports.back().text).second;
    if (step.explains_mutant) continue;
    reports.clear();
    step.mutant_details.clear();
    if (!step.is_witness && &step != &steps.back()) step.relevance = Relevance::cause;
  }
}

}  // namespace

std::shared_ptr<const RunSpec> spec_without_mutants(const Scenario& scenario,
                                                    const Registry& registry) {
  bool has_mutant = false;
  for (const ScenarioGroup& group : scenario.groups) {
    if (registry.find(group.protocol)->runs_programs) return nullptr;
    has_mutant = has_mutant || !group.plan.mutants.empty();
  }
  if (!has_mutant) return nullptr;
  return std::make_shared<const RunSpec>(
      prepare_run(without_mutants(scenario), registry, scenario.seed).spec);
}

std::vector<PlantedStep> mutant_steps(const RunSpec& spec, const RunSpec& correct, uint64_t seed,
                                      const Violation& violation) {
  if (violation.event > kMostComparedEvents) return {};
  return planted_steps(spec, correct, seed, violation.time);
}

void describe_mutant_effects(const RunSpec& spec, const RunSpec& correct, uint64_t seed,
                             const FactPhrases& phrases, const std::function<bool()>& stop,
                             std::vector<TracedStep>& steps) {
  std::map<uint32_t, TracedStep*> by_call;
  for (TracedStep& step : steps) {
    if (step.explains_mutant) by_call.emplace(step.mutant->step, &step);
  }
  if (by_call.empty()) return;
  const RunOptions traced{.record_trace = true, .stop_at_violation = false};
  Run run(spec, seed, traced);
  const Run twin(correct, seed, traced);
  World& world = run.world();
  const Names names(world);
  const Narrator narrator(names, phrases);
  std::vector<Effect> writes, correct_writes;
  world.log_writes(writes);
  World without = twin.world();
  for (uint32_t call = 0; !by_call.empty(); ++call) {
    if (platform::asks_to_stop(stop)) throw Interrupted{};
    const auto wanted = by_call.extract(call);
    const NodeId node = wanted ? wanted.mapped()->mutant->node : kNoNode;
    const ValueTree before = node.valid() && call > 0 ? state_tree(world, node) : ValueTree();
    if (call > 0) {
      world.trace().forget_events();
      writes.clear();
      if (wanted) without = world;
      run.step();
    }
    if (!wanted) continue;
    if (call > 0) {
      correct_writes.clear();
      without.configure_like(twin.world());
      without.log_writes(correct_writes);
      without.observations().clear();
      without.step(world.now());
      if (world.has_healed() && !without.has_healed()) without.heal(run.core());
    }
    if (!node.valid()) continue;
    const StepVersion wrong = version_of(world, node, writes, names, narrator);
    const StepVersion right = version_of(without, node, correct_writes, names, narrator);
    wanted.mapped()->mutant_reports = compare_versions(wrong, right, before, kBriefEffects, names);
    wanted.mapped()->mutant_details = compare_versions(wrong, right, before, kFullEffects, names);
  }
  drop_idle_explanations(steps);
}

}  // namespace ordain
