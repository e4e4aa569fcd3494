// Finds the nodes that have the state of an "expect" or "never".
#include "sim/base/text.h"
#include "sim/story/account.h"
#include "sim/story/state_condition.h"
#include "sim/story/story_director.h"

namespace ordain {

// Returns a node that has the entry's state. With "same", only nodes that agree count together.
NodeId StoryDirector::node_in_state(uint32_t index) const {
  const StoryPattern& pattern = *progress_.entries[index].pattern.part;
  const StateCondition& state = *pattern.state;
  if (!state.compares_nodes()) {
    return node_in_state(pattern, story_.entries[index].kind == StoryEntry::Kind::expect,
                         [&](NodeId node) { return state.holds(world_, node); });
  }
  std::map<std::string, std::set<NodeId>> by_values;
  for (NodeId node(0); node.value < world_.size(); ++node.value) {
    if (world_.is_up(node) && world_.roles(node).is_among(pattern.node) &&
        state.applies_to(world_, node) && state.holds(world_, node))
      by_values[state.shared(world_, node)].insert(node);
  }
  // A server that is left alone ends an `expect`, which is then not exercised.
  const bool one_suffices = story_.entries[index].kind == StoryEntry::Kind::expect &&
                            lacks_servers_to_compare(world_, pattern);
  for (const auto& agreeing : by_values) {
    if (agreeing.second.size() == 1 && !one_suffices) continue;
    const NodeId out =
        node_in_state(pattern, true, [&](NodeId node) { return agreeing.second.contains(node); });
    if (out.valid()) return out;
  }
  return kNoNode;
}

// With `needs_all`, the pattern's other nodes must have the state too.
NodeId StoryDirector::node_in_state(const StoryPattern& pattern, bool needs_all,
                                    const std::function<bool(NodeId)>& holds) const {
  NodeId out;
  for (const Target& target : pattern.node) {
    const bool needs_each = needs_all && selection_of(target.kind) != Selects::sample;
    std::vector<NodeId> found;
    size_t members = 0;
    for (NodeId node(0); node.value < world_.size(); ++node.value) {
      if (!world_.roles(node).is(target)) continue;
      const bool applies = pattern.state->applies_to(world_, node);
      const bool has_state = applies && world_.is_up(node);
      if (applies) ++members;
      if (has_state && holds(node)) {
        found.push_back(node);
      } else if (needs_each && (has_state || target.kind == TargetKind::nodes)) {
        return kNoNode;
      }
    }
    const bool is_met = found.size() > (target.kind == TargetKind::majority ? members / 2 : 0);
    if (needs_all && !is_met) return kNoNode;
    if (is_met && !out.valid()) out = found.front();
  }
  return out;
}

// Describes the nodes that contradict the entry.
std::string StoryDirector::actual_states(uint32_t index) const {
  constexpr size_t kMostShown = 5;
  const StoryPattern& pattern = *progress_.entries[index].pattern.part;
  const bool is_expect = story_.entries[index].kind == StoryEntry::Kind::expect;
  std::vector<std::string> out;
  for (NodeId node(0); node.value < world_.size() && out.size() < kMostShown; ++node.value) {
    if (!world_.roles(node).is_among(pattern.node) || !pattern.state->applies_to(world_, node))
      continue;
    const std::string subject = world_.groups().name(node);
    if (!world_.is_up(node)) {
      if (is_expect) out.push_back(subject + " is down");
    } else if (pattern.state->compares_nodes() || pattern.state->holds(world_, node) != is_expect) {
      out.push_back(subject + " has " + pattern.state->actual(world_, node));
    }
  }
  return out.empty() ? "no server has the role that it names" : join(out, "; ");
}

}  // namespace ordain
