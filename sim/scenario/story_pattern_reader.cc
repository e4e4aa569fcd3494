#include "sim/scenario/story_pattern_reader.h"

#include <algorithm>

#include "sim/base/quirks/stories.h"
#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/scenario/state_pattern.h"

namespace ordain {
namespace {

bool is_message_pattern(const Value& pattern) {
  return pattern.find("sent") != nullptr || pattern.find("received") != nullptr;
}

Value without_nodes(Value pattern) {
  pattern.erase("node");
  if (!is_message_pattern(pattern)) return pattern;
  pattern.erase("from");
  pattern.erase("to");
  return pattern;
}

// Returns a text that depends neither on the order of keys, nor on that of nodes.
std::string pattern_identity(const Value& value, bool is_set = false) {
  if (value.keys.empty() && (!is_set || value.items.empty())) return write_value_inline(value);
  std::vector<std::string> parts;
  for (size_t i = 0; i < value.items.size(); ++i) {
    const std::string key = value.keys.empty() ? "" : value.keys[i].name;
    const std::string text =
        pattern_identity(value.items[i], is_listed(key, {"node", "from", "to"}));
    if (key.empty()) parts.push_back(text);
    if (key.empty() || text == (key == "nth" ? "1" : "{}")) continue;
    parts.emplace_back(key).append("(").append(text).append(")");
  }
  std::sort(parts.begin(), parts.end());
  return join(parts, ",");
}

// Returns whether the word is a role that NodeRoles cannot decide.
bool is_collective_role(const Value& word) {
  return is_listed(word.text.substr(0, word.text.find(' ')), {"majority", "minority", "writing"});
}

// Refuses the roles that must choose their servers once, so that LateText replaces them. A rule
// resolves a collective role at a message's end by itself, and a state counts its majority.
std::vector<Target> read_pattern_nodes(const At& pattern, const char* key, bool is_expectation,
                                       const FaultContext& context, Reading& reading) {
  const Value* given = pattern.value.find(key);
  if (given == nullptr) return {};
  const At list{*given, &pattern, pointer_step(key)};
  const bool is_list = given->is(Value::Kind::array) && !given->items.empty();
  std::vector<Target> out(is_list ? given->items.size() : 1);
  const bool is_state = pattern.value.find("state") != nullptr;
  const bool is_matched_by_rule =
      !is_state && (!is_expectation || context.rules().has(quirk::patterns_count_from_cause));
  const bool is_node = key == std::string_view("node");
  for (size_t i = 0; i < out.size(); ++i) {
    const At at = is_list ? list.element(i) : list;
    const size_t before = reading.count();
    Codec<Target>::read(at, out[i], {}, reading);
    if (reading.count() > before) out[i] = {TargetKind::any, {}};  // causes no further error
    const TargetKind role = out[i].kind;
    const bool is_resolved = is_node ? role != TargetKind::writing : is_matched_by_rule && !is_list;
    if ((is_collective_role(at.value) && !is_resolved) ||
        (role == TargetKind::reporter && !is_matched_by_rule)) {
      reading.expected(at, "a node");
    }
    if (has_role(context, role)) continue;
    reading.problem(at, "this protocol elects no leader, or does not declare its leader fact",
                    "nodes: " + reading.allowed_nodes());
  }
  return out;
}

// One event has one node, so a role of several servers would promise more than the pattern checks.
void refuse_plural_nodes(const At& at, const StoryPattern& pattern, Reading& reading) {
  const bool is_state = at.value.find("state") != nullptr;
  const bool needs_event = !is_state && !at.pointer().ends_with("/never");
  for (const Target& node : pattern.node) {
    const bool means_each = node.kind == TargetKind::all || node.kind == TargetKind::followers;
    if (node.kind == TargetKind::minority || (node.kind == TargetKind::majority && !is_state) ||
        (means_each && needs_event)) {
      reading.problem(at, R"(this "node" cannot be ")" + std::string(enum_name(node.kind)) + '"',
                      "",
                      is_state ? R"(use "majority", "all" or "any")"
                               : R"(write an entry for each server, or count events with "nth")");
    }
  }
}

// Returns the node that the fact's reader checks: a single one, or the first of a list in which
// none can report the fact. Returns null otherwise.
const Value* node_to_check(const At& at, const FaultContext& context, const Groups& nodes) {
  const Value* given = at.value.find("node");
  if (given == nullptr || nodes.find(given->text)) return given;
  for (const Value& node : given->items) {
    if (!nodes.find(node.text)) return nullptr;
    Reading trial;
    trial.set_nodes(nodes);
    const Value text = without_nodes(at.value).with("node", node);
    read_pattern({text, at.parent, at.step}, context, trial);
    if (!trial.has_problem_at(at.pointer() + "/node")) return nullptr;
  }
  return given->items.empty() ? nullptr : &given->items.front();
}

StoryPattern read_event_pattern(const At& at, bool is_expectation, const FaultContext& context,
                                Reading& reading) {
  const auto nodes = [&](const char* key) {
    return read_pattern_nodes(at, key, is_expectation, context, reading);
  };
  StoryPattern out;
  out.node = nodes("node");
  refuse_plural_nodes(at, out, reading);
  if (is_message_pattern(at.value)) {
    out.from = nodes("from");
    out.to = nodes("to");
  }
  Value text = without_nodes(at.value);
  if (const Value* node = node_to_check(at, context, reading.nodes())) text.set("node", *node);
  out.trigger = read_pattern({text, at.parent, at.step}, context, reading);
  out.has_nth = at.value.find("nth") != nullptr;
  out.identity = pattern_identity(at.value);
  return out;
}

StoryPattern read_expected_state(const At& at, const StoryContext& context, Reading& reading) {
  for (const Key& key : at.value.keys) {
    if (key.name == "state" || key.name == "node") continue;
    reading.problem(key.place, at.pointer(),
                    "a pattern of states has no key " + describe(Value::string(key.name)),
                    "keys: state, node", reading.suggest(key.name, {"node"}));
  }
  StoryPattern out;
  out.node = read_pattern_nodes(at, "node", true, context.faults, reading);
  refuse_plural_nodes(at, out, reading);
  if (out.node.empty()) out.node = {{TargetKind::any, {}}};
  if (context.nodes.empty()) return out;
  std::vector<NodeId> named;
  for (const Target& target : out.node)
    named.insert(named.end(), target.nodes.begin(), target.nodes.end());
  const StoryWords* words = reading.nodes().words();
  out.state = read_state_pattern({*at.value.find("state"), &at, "/state"}, named, context.scenario,
                                 context.registry, words ? *words : StoryWords{}, reading);
  return out;
}

}  // namespace

StoryPattern read_story_trigger(const At& at, const StoryContext& context, Reading& reading) {
  return read_event_pattern(at, false, context.faults, reading);
}

StoryPattern read_story_expectation(const At& at, const StoryContext& context, Reading& reading) {
  if (at.value.find("state") != nullptr) return read_expected_state(at, context, reading);
  for (const char* unused : {"times", "sampled"}) {
    if (at.value.find(unused) == nullptr) continue;
    reading.problem(at, '"' + std::string(unused) + R"(" applies only to "when")", "",
                    R"("nth" counts matches)");
  }
  StoryPattern out = read_event_pattern(at, true, context.faults, reading);
  if (!out.trigger.step.empty()) {
    reading.problem(at, R"(only a fault can wait for a "step")", "", R"(use "received" or "fact")");
  }
  return out;
}

Value event_type_of(Value pattern) {
  pattern.erase("where");
  Value out = without_nodes(pattern);
  for (const char* key : {"from", "to"}) {
    const Value* end = pattern.find(key);
    if (end != nullptr && is_collective_role(*end)) out.set(key, *end);
  }
  return out;
}

bool has_role(const FaultContext& context, TargetKind role) {
  const auto is_election = [](const FactType* fact) { return fact->name == "elected"; };
  return (role != TargetKind::leader && role != TargetKind::follower &&
          role != TargetKind::followers) ||
         context.has_leader || std::any_of(context.facts.begin(), context.facts.end(), is_election);
}

}  // namespace ordain
