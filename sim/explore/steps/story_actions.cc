#include "sim/explore/steps/story_actions.h"

#include <algorithm>

#include "sim/base/strings.h"
#include "sim/scenario/codec.h"
#include "sim/scenario/fault_writer.h"
#include "sim/scenario/faults/lie_reader.h"
#include "sim/scenario/story/story_reader.h"
#include "sim/story/story_director.h"

namespace ordain::stepwise {
namespace {

// Replaces the roles and the names of other entries with the servers for which they stood.
void name_subjects(Value& part, const StoryEntry& entry, const ActionCall& call,
                   const Groups& nodes) {
  const auto is_late = [&](const Value& word) {
    const auto is_word = [&](const ServerRef& ref) { return ref.text == word.text; };
    return (entry.subject && is_word(*entry.subject)) ||
           std::any_of(entry.subjects.refs.begin(), entry.subjects.refs.end(), is_word);
  };
  const bool is_list = part.is(Value::Kind::array) && !entry.subjects.refs.empty();
  if (!is_late(part) && !(is_list && std::any_of(part.items.begin(), part.items.end(), is_late))) {
    for (Value& item : part.items) name_subjects(item, entry, call, nodes);
  } else if (call.subject.valid()) {
    part = Value::string(story_server_name(nodes, call.subject));
  } else {
    part = Value::array();
    for (const NodeId server : call.subjects)
      part.items.push_back(Value::string(story_server_name(nodes, server)));
  }
}

Value listed_action(const Scenario& failing, const StoryProgress::HookCall& action) {
  const StoryEntry& entry = failing.story->entries[action.entry];
  const Value& written = *failing.tree.at_pointer(failing.story->pointer(action.entry));
  Value out = Value::object().with("at", Codec<Duration>::write(kMaxDuration));
  for (size_t i = 0; i < written.keys.size(); ++i) {
    const std::string& key = written.keys[i].name;
    if (!is_listed(key, {"at", "when", "after", "every", "from", "times", "wait", "expect"}))
      out.set(key, written.items[i]);
  }
  if (entry.is_required) out.erase("required");
  if (entry.to) out.erase("to");
  if (entry.intervention.example) out.set("node", Value::string(failing.nodes.name(action.node)));
  if (!action.call) return out;
  name_subjects(out, entry, *action.call, failing.nodes);
  if (entry.performer != Performer::client) return out;
  NodeId server = action.call->to;  // the story chooses one for the client of a program
  if (!server.valid() && failing.nodes.subject() == TestSubject::workload)
    server = action.call->subjects.front();
  if (server.valid()) out.set("to", Value::string(story_server_name(failing.nodes, server)));
  const NodeId client = failing.nodes[failing.nodes.size() - 1].inside(action.node);
  const uint32_t number = client.value - failing.groups.back().plan.servers + 1;
  out.set("client", Value::string("c" + std::to_string(number)));
  return out;
}

// Each entry with "at" would otherwise get a client. Beside a workload, the count is the
// workload's.
void set_story_clients(Value& tree, const ClusterPlan& plan, uint32_t clients) {
  if (plan.story_clients == 0 || plan.story_clients < plan.clients) return;
  if (clients == 0) return tree.erase("clients");
  if (tree.find("clients") == nullptr) tree.set("clients", Value::object());
  tree.find("clients")->set("count", Value::number(int64_t{clients}));
}

// With other code, a client may still be busy at an entry's time. A disturbed story allows that,
// but it may skip a "fire".
void set_actions(Value& tree, Value actions) {
  tree.erase("disturbed");
  const auto fires = [](const Value& entry) { return intervention_in(entry) != nullptr; };
  if (!actions.items.empty() && std::none_of(actions.items.begin(), actions.items.end(), fires))
    tree.set("disturbed", Value::boolean(true));
  tree.set("events", std::move(actions));
}

// Only a step may let an action time out.
Duration timeout_of(const StoryEntry& entry, const Timetable::TimedAction& action, Duration end) {
  if (entry.intervention.example) return entry.length;
  if (action.timed_out) return *action.timed_out - action.began;
  return action.began + entry.length > Time{} + end ? entry.length : kMaxDuration;
}

}  // namespace

void list_actions(Value& tree, const Scenario& failing, const Recording& recording) {
  Value actions = Value::array();
  for (const StoryProgress::HookCall& action : recording.actions)
    actions.items.push_back(listed_action(failing, action));
  for (const Action& lie : recording.lies) {  // only an entry can give an invented word its number
    FaultRule rule;
    rule.trigger.at = Time{} + kMaxDuration;
    rule.action = lie;
    Value entry = write_fault(rule, {failing.nodes, failing.network, failing.disk});
    if (!value_words_in(*entry.at_pointer("/lie/set")).empty())
      actions.items.push_back(std::move(entry));
  }
  set_actions(tree, std::move(actions));
  for (const char* key : {"playground", "continuation"}) tree.erase(key);
  const ClusterPlan& plan = failing.groups.back().plan;
  set_story_clients(tree, plan, recording.actions.empty() ? 0 : plan.story_clients);
  // The defaults of these two depend on the entries.
  tree.set("duration", Codec<Duration>::write(failing.duration));
  if (tree.find("liveness") == nullptr) tree.set("liveness", Value::boolean(failing.liveness.on));
}

void time_actions(Value& tree, const StorySpec& story, const Timetable& timetable) {
  for (const auto& [index, action] : timetable.actions) {
    Value& entry = tree.find("events")->items[index];
    entry.set("at", Codec<Duration>::write(action.began - Time{}));
    const Duration timeout = timeout_of(story.entries[index], action, timetable.duration);
    if (timeout != story.entries[index].length)
      entry.set("timeout", Codec<Duration>::write(timeout));
  }
}

void time_actions(StorySpec& story, const Timetable& timetable) {
  SIM_ASSERT(story.rules.size() == story.entries.size());
  for (const auto& [index, action] : timetable.actions) {
    story.rules[index].trigger.at = action.began;
    story.entries[index].length = timeout_of(story.entries[index], action, timetable.duration);
  }
}

std::vector<uint64_t> unused_actions(const Scenario& quiet, const StepList& steps,
                                     const Registry& registry) {
  if (!quiet.story) return {};
  const ActionList offered = all_actions(*registry.find(quiet.groups.back().protocol));
  const std::vector<Value>& entries = quiet.tree.find("events")->items;
  std::vector<uint64_t> out;
  for (uint64_t i = entries.size(); i-- > 0;) {
    const auto begins = [&](const Step& step) { return step.is_of_action() && step.key == i; };
    const ActionSpec* action = action_in(entries[i], offered);
    if (action != nullptr && action->is_prepared) continue;
    if (std::none_of(steps.begin(), steps.end(), begins)) out.push_back(i);
  }
  return out;
}

Value without_actions(const Scenario& quiet, const std::vector<uint64_t>& unused, StepList& steps) {
  Value tree = quiet.tree, actions = Value::array();
  std::vector<uint64_t> places(quiet.story->entries.size());
  uint32_t clients = 0;
  for (uint64_t i = 0; i < places.size(); ++i) {
    if (is_listed(i, unused)) continue;
    places[i] = actions.items.size();
    actions.items.push_back(tree.find("events")->items[i]);
    const StoryEntry& entry = quiet.story->entries[i];
    if (entry.kind == StoryEntry::Kind::action && entry.performer == Performer::client)
      clients = std::max(clients, entry.client.value_or(0) + 1);
  }
  for (Step& step : steps) {
    if (step.is_of_action()) step.key = places[step.key];
  }
  set_actions(tree, std::move(actions));
  set_story_clients(tree, quiet.groups.back().plan, clients);
  return tree;
}

std::vector<NodeId> matching_nodes(const Scenario& before, uint32_t nodes, const Scenario& after) {
  const auto end_of_clients = [](const Scenario& scenario) {
    const Group& last = scenario.nodes[scenario.nodes.size() - 1];
    return last.first + last.own_servers() + scenario.groups.back().plan.clients;
  };
  const uint32_t old_end = end_of_clients(before), end = end_of_clients(after);
  std::vector<NodeId> out(nodes + end - old_end);
  for (uint32_t i = 0; i < out.size(); ++i)
    out[i] = NodeId(i < end ? std::min(i, old_end - 1) : i - end + old_end);
  return out;
}

}  // namespace ordain::stepwise
