#include "sim/scenario/landmark.h"

#include <algorithm>

#include "sim/check/recorded.h"
#include "sim/core/vector_clock.h"
#include "sim/fault/fault_engine.h"
#include "sim/run/export/names.h"
#include "sim/scenario/fact_pattern.h"

namespace ordain {
namespace {

struct LandmarkText {
  fault_text::When fact;
  std::optional<EventKind> event;
  std::string message;
  std::optional<NodeId> from, to;
  std::optional<uint32_t> number;
  std::optional<Function> operation;
  std::optional<int64_t> value;
  std::string violated;
  Duration after;
};

std::shared_ptr<const Table<LandmarkText>> landmark_table() {
  using Text = LandmarkText;
  using When = fault_text::When;
  static const auto table =
      Table<Text>("landmark")
          .inlined(
              &Text::fact,
              Table<When>("when")
                  .field("fact", &When::fact, "the name of the reported fact")
                  .field("node", &When::node, "the node at which it happens; default: any node")
                  .field("in", &When::in, "reported in this group; default: any group")
                  .field("where", &When::where, "conditions on the fact's fields")
                  .field("nth", &When::nth, "the n-th occurrence")
                  .at_least(1))
          .field("event", &Text::event, "the kind of event, if it is not a fact")
          .field("message", &Text::message, "the message type")
          .field("from", &Text::from, "a message from this node")
          .field("to", &Text::to, "a message to this node")
          .field("number", &Text::number, "the message's number on its link, as in overrides")
          .field("operation", &Text::operation, "a completed client operation")
          .field("value", &Text::value, "the value that the operation read or wrote")
          .field("violated", &Text::violated, "the violated property")
          .field("after", &Text::after, "a delay after the event")
          .at_least(0)
          .share();
  return table;
}

// Which of the kinds of landmark it is, and that nothing is said that this kind has not.
void check_kind(const At& at, Reading& reading) {
  static const std::vector<std::pair<std::string, std::vector<std::string>>> kinds = {
      {"fact", {"node", "in", "where", "nth", "after"}},
      {"event", {"node", "message", "from", "to", "number", "nth", "after"}},
      {"operation", {"node", "value", "nth", "after"}},
      {"violated", {"after"}}};
  const auto chosen = std::find_if(kinds.begin(), kinds.end(), [&](const auto& kind) {
    return at.value.find(kind.first) != nullptr;
  });
  if (chosen == kinds.end()) {
    return reading.problem(at, "this object names no event",
                           "one of: fact, event, operation, violated");
  }
  for (const Key& key : at.value.keys) {
    const auto& others = chosen->second;
    if (key.name == chosen->first) continue;
    if (std::find(others.begin(), others.end(), key.name) != others.end()) continue;
    reading.problem(key.place, at.pointer(),
                    "\"" + key.name + "\" cannot be combined with \"" + chosen->first + "\"",
                    "allowed with it: " + join(others, ", "));
  }
}

void check_property(const At& at, const std::string& name, const Scenario& scenario,
                    const Registry& registry, Reading& reading) {
  std::vector<std::string> known;
  for (const ScenarioGroup& group : scenario.groups) {
    for (const std::string& property : names_of(registry.find(group.protocol)->properties)) {
      if (std::find(known.begin(), known.end(), property) == known.end()) known.push_back(property);
    }
  }
  if (std::find(known.begin(), known.end(), name) != known.end()) return;
  reading.problem({*at.value.find("violated"), &at, "/violated"},
                  "unknown property \"" + name + "\"", "one of: " + join(known, ", "),
                  reading.suggest(name, known));
}

std::vector<const FactType*> facts_of(const Scenario& scenario, const Registry& registry) {
  std::vector<const FactType*> out;
  for (const ScenarioGroup& group : scenario.groups) {
    for (const FactType* fact : registry.find(group.protocol)->facts) {
      if (std::find(out.begin(), out.end(), fact) == out.end()) out.push_back(fact);
    }
  }
  return out;
}

bool matches_operation(const Landmark& landmark, const OpEvent& op) {
  return op.phase == OpPhase::ok && op.function == landmark.operation &&
         (!landmark.value ||
          (landmark.value == op.value && (op.has_value || !check::is_read(op.function))));
}

bool matches_message(const Landmark& landmark, const TraceEvent& event) {
  if (!landmark.message.empty()) {
    if (!event.payload || event.payload.name() != landmark.message) return false;
  }
  if (!landmark.from.valid() && !landmark.to.valid() && !landmark.number) return true;
  if (!is_message_event(event.kind)) return false;
  const MessageId id = message_of(event);
  return (!landmark.from.valid() || landmark.from == id.from) &&
         (!landmark.to.valid() || landmark.to == id.to) &&
         (!landmark.number || landmark.number == id.n);
}

}  // namespace

Landmark read_landmark(const At& at, const Scenario& scenario, const Registry& registry,
                       Reading& reading) {
  Landmark out;
  LandmarkText text;
  const size_t before = reading.count();
  reading.set_nodes(scenario.nodes);
  landmark_table()->read(at, &text, reading);
  if (reading.count() > before) return out;
  check_kind(at, reading);
  out.event = text.event.value_or(text.operation ? EventKind::operation : EventKind::fact);
  out.operation = text.operation.value_or(Function::none);
  out.value = text.value;
  out.node = text.fact.node.value_or(NodeId{});
  out.message = text.message;
  out.from = text.from.value_or(NodeId{});
  out.to = text.to.value_or(NodeId{});
  out.number = text.number;
  out.violated = text.violated;
  out.nth = text.fact.nth;
  out.after = text.after;
  if (!out.violated.empty()) {
    check_property(at, out.violated, scenario, registry, reading);
  } else if (!text.fact.fact.empty()) {
    out.fact = read_fact_pattern(at, text.fact, facts_of(scenario, registry), reading);
  }
  return out;
}

bool matches(const Landmark& landmark, const TraceEvent& event, const Groups& groups) {
  if (!landmark.violated.empty() || landmark.event != event.kind) return false;
  if (event.kind == EventKind::fact) {
    return matches(landmark.fact, fact_of(event, groups), event.node);
  }
  if (landmark.node.valid() && landmark.node != event.node) return false;
  if (event.kind == EventKind::operation) return matches_operation(landmark, event.op);
  return matches_message(landmark, event);
}

}  // namespace ordain
