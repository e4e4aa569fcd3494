#include "sim/scenario/story/story_pattern_reader.h"

#include <algorithm>

#include "sim/base/quirks/stories.h"
#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/scenario/faults/fault_parts.h"
#include "sim/scenario/key_advice.h"
#include "sim/scenario/story/impossible_patterns.h"
#include "sim/scenario/story/server_words.h"
#include "sim/scenario/story/state_pattern.h"
#include "sim/scenario/story/where_reader.h"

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
std::string sorted_spelling(const Value& value, bool is_set) {
  if (value.keys.empty() && (!is_set || value.items.empty())) return write_value_inline(value);
  std::vector<std::string> parts;
  for (size_t i = 0; i < value.items.size(); ++i) {
    const std::string key = value.keys.empty() ? "" : value.keys[i].name;
    const std::string text =
        sorted_spelling(value.items[i], is_listed(key, {"node", "from", "to"}));
    if (key.empty()) parts.push_back(text);
    if (key.empty() || text == (key == "nth" ? "1" : "{}")) continue;
    parts.emplace_back(key).append("(").append(text).append(")");
  }
  std::sort(parts.begin(), parts.end());
  return join(parts, ",");
}

std::function<std::string(const Binding&)> spelling_of_pattern(const At& at,
                                                               const Reading& reading) {
  const auto write = [](const Value& pattern) { return sorted_spelling(pattern, false); };
  if (auto late = bound_text(at, reading, write)) return late;
  return [text = write(at.value)](const Binding&) { return text; };
}

// Returns whether the word is a role that NodeRoles cannot decide.
bool is_collective_role(const Value& word) {
  return is_listed(word.text.substr(0, word.text.find(' ')), {"majority", "minority", "writing"});
}

// A role that must choose its servers once becomes a placeholder. A rule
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
      const std::optional<NodeId> placeholder = read_server_ref(at, reading);
      if (!placeholder) reading.expected(at, "a node");
      if (placeholder) out[i] = {TargetKind::nodes, {*placeholder}};
    }
    if (!lacks_role(context, role)) continue;
    if (const std::optional<NodeId> named = read_server_ref(at, reading)) {
      out[i] = {TargetKind::nodes, {*named}};
      continue;
    }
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

std::vector<NodeId> written_nodes(const std::vector<Target>& targets) {
  std::vector<NodeId> out;
  for (const Target& target : targets)
    out.insert(out.end(), target.nodes.begin(), target.nodes.end());
  return out;
}

bool is_reported_only_by_servers(const FactType* type, const PatternRules& rules) {
  std::set<ReportedBy> declared;
  for (const Protocol* protocol : rules.protocols) {
    for (const auto& [fact, reporters] : protocol->reporters) {
      if (fact == type) declared.insert(reporters);
    }
  }
  return !declared.empty() && !declared.contains(ReportedBy::clients);
}

void read_fact_conditions(const At& at, const FaultContext& context, StoryPattern& out,
                          Reading& reading) {
  const FactType* type = out.trigger.fact.type;
  const PatternRules rules(at, context.messages);
  out.is_server_fact = is_reported_only_by_servers(type, rules);
  if (const Value* where = at.value.find("where"))
    out.where = conditions_of(read_fact_fields({*where, &at, "/where"}, *type, rules, reading));
  const Value* given = at.value.find("node");
  if (given == nullptr) return;
  const At node{*given, &at, "/node"};
  const auto is_single = [](const Target& target) { return target.nodes.size() == 1; };
  if (std::all_of(out.node.begin(), out.node.end(), is_single))
    return check_reporters(node, type, written_nodes(out.node), rules, reading);
  const std::vector<NodeId> written = written_nodes(out.node);
  if (std::any_of(written.begin(), written.end(), is_placeholder)) return;
  std::vector<NodeId> possible;
  for (const NodeRoles& roles : out.possible_roles(reading.nodes())) {
    if (out.admits_node(roles)) possible.push_back(roles.id);
  }
  Reading trial = trial_reading(reading);
  check_reporters(node, type, possible, rules, trial);
  out.cannot_match = !trial.clean();
  for (const Problem& problem : trial.problems())
    reading.mistake(node, "this pattern cannot match, because " + problem.message,
                    R"(remove "node")");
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
  if (text.find("fact") != nullptr) text.erase("where");
  out.trigger = read_pattern({text, at.parent, at.step}, context, reading);
  if (out.trigger.fact.type != nullptr) read_fact_conditions(at, context, out, reading);
  if (out.trigger.message) {
    auto message = std::make_shared<MessageTrigger>(*out.trigger.message);
    out.where = std::exchange(message->pattern, {message->pattern.type}).fields;
    out.trigger.message = message;
  }
  out.has_nth = at.value.find("nth") != nullptr;
  if (context.rules().has(quirk::spellings_make_patterns_differ))
    out.spelling = spelling_of_pattern(at, reading);
  if (!reading.clean()) return out;
  out.cannot_match |= note_impossible_nodes(at, out, is_expectation, reading) ||
                      (out.where && out.where->cannot_match());
  if (out.trigger.message && context.messages != nullptr)
    note_unfit_receivers(at, out, *context.messages, reading);
  return out;
}

// One server always agrees with itself, so "same" would check nothing.
void require_several_servers(const At& at, const std::vector<Target>& targets, Reading& reading) {
  std::set<TargetKind> roles;
  for (const Target& target : targets) {
    if (selection_of(target.kind) == Selects::every || target.kind == TargetKind::majority) return;
    if (target.kind != TargetKind::nodes && target.kind != TargetKind::any)
      roles.insert(target.kind);
  }
  const std::vector<NodeId> written = written_nodes(targets);
  if (std::any_of(written.begin(), written.end(), is_placeholder)) return;
  if (roles.size() + std::set(written.begin(), written.end()).size() > 1) return;
  reading.problem(at, R"("same" compares servers, but this "node" needs only one)", "",
                  R"(use "all", "majority", "followers" or a list of names)");
}

// In a fault's list, unlike here, each "follower" is another server.
void note_repeated_roles(const At& at, const std::vector<Target>& targets, Reading& reading) {
  std::set<std::tuple<TargetKind, uint16_t, std::vector<NodeId>>> roles;
  for (const Target& target : targets) {
    if (target.kind == TargetKind::nodes ||
        roles.emplace(target.kind, target.group, target.within).second)
      continue;
    return reading.mistake(
        at, "one server satisfies each " + to_json(enum_name(target.kind)) + " of this list",
        R"(use "followers", "majority" or names)");
  }
}

// A name gives way to one target for each of its servers that the list lacks.
void bind_pattern_nodes(std::vector<Target>& targets, const Binding& binding) {
  std::vector<NodeId> known = written_nodes(targets);
  std::vector<Target> out;
  for (const Target& target : targets) {
    if (target.nodes.size() != 1 || !is_placeholder(target.nodes.front())) {
      binding.splice(out.emplace_back(target).nodes);
      continue;
    }
    for (const NodeId server : binding.servers(target.nodes.front())) {
      if (!is_listed(server, known)) out.push_back({TargetKind::nodes, {server}});
      known.push_back(server);
    }
  }
  targets = std::move(out);
}

StoryPattern read_expected_state(const At& at, const StoryContext& context, Reading& reading) {
  for (const Key& key : at.value.keys) {
    if (key.name == "state" || key.name == "node") continue;
    refuse_key(
        at, key, {"node"}, "a pattern of states has no key " + describe(Value::string(key.name)),
        R"(keys: state, node; for example: {"state": {FIELD: VALUE}, "node": "n1"})", reading);
  }
  StoryPattern out;
  out.node = read_pattern_nodes(at, "node", true, context.faults, reading);
  refuse_plural_nodes(at, out, reading);
  if (out.node.empty()) out.node = {{TargetKind::any, {}}};
  if (context.nodes.empty()) return out;
  const StoryWords none;
  const StoryWords* words = reading.nodes().words();
  out.state =
      read_state_pattern({*at.value.find("state"), &at, "/state"}, written_nodes(out.node),
                         context.scenario, context.registry, words ? *words : none, reading);
  if (out.state && out.state->compares_nodes()) {
    if (at.value.find("node") == nullptr) out.node = {{TargetKind::all, {}}};
    require_several_servers(at, out.node, reading);
  }
  if (!reading.clean()) return out;
  note_repeated_roles(at, out.node, reading);
  const Protocol& protocol = *context.registry.find(context.scenario.group().protocol);
  out.cannot_match = note_impossible_nodes(at, out, true, reading) ||
                     note_leading_follower(at, out, protocol, reading) || out.state->cannot_match();
  return out;
}

}  // namespace

StoryPattern read_story_trigger(const At& at, const StoryContext& context, Reading& reading) {
  return read_event_pattern(at, false, context.faults, reading);
}

StoryPattern read_story_expectation(const At& at, const StoryContext& context, Reading& reading) {
  if (at.value.find("required") != nullptr) {
    reading.problem(at, R"("required" is a key of the entry, not of its pattern)", "",
                    R"(move it beside "expect" or "never")");
    return {};
  }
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

void bind_servers(StoryPattern& pattern, Binding& binding) {
  for (auto* targets : {&pattern.node, &pattern.from, &pattern.to})
    bind_pattern_nodes(*targets, binding);
  if (pattern.where) pattern.where = pattern.where->bound(binding);
  if (pattern.state) {
    pattern.state = pattern.state->bound(binding);
  } else if (pattern.spelling) {
    pattern.normal_form = pattern.spelling(binding);
  } else {
    pattern.normalise(binding.nodes());
  }
}

}  // namespace ordain
