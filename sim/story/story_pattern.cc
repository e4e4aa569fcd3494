#include "sim/story/story_pattern.h"

#include <algorithm>

namespace ordain {
namespace story_pattern {
namespace {

bool is_receipt(const StoryPattern& pattern) {
  return pattern.trigger.message && pattern.trigger.message->at_receiver;
}

std::string_view type_name_of(const StoryPattern& pattern) {
  if (pattern.trigger.message) return pattern.trigger.message->pattern.type;
  return pattern.trigger.fact.type != nullptr ? pattern.trigger.fact.type->name : "";
}

EventFields fields_of(const Sighting& seen, const Groups& groups) {
  if (seen.message) return {nullptr, &seen.message, groups, seen.channel};
  return {&seen.fact.fact, nullptr, groups, seen.fact.group};
}

bool has_node(const StoryPattern& pattern, const Sighting& seen) {
  NodeRoles before = seen.node;
  before.leads = !before.leads;
  return seen.node.is_among(pattern.node) ||
         (seen.changes_leadership && before.is_among(pattern.node));
}

bool has_group(const StoryPattern& pattern, const Sighting& seen) {
  const FactPattern& fact = pattern.trigger.fact;
  return fact.group == kAnyGroup ||
         fact.group == (fact.type != nullptr ? seen.fact.group : seen.node.group);
}

// Returns "n2", or "n2, a follower" if the targets have a role.
std::string node_text(const NodeRoles& node, const std::vector<Target>& targets,
                      const Groups& groups) {
  const auto is_role = [](const Target& target) { return target.kind != TargetKind::nodes; };
  std::string name = groups.name(node.id);
  if (!node.is_server || std::none_of(targets.begin(), targets.end(), is_role)) return name;
  if (!node.is_up) return name + ", which was down";
  return name + (node.leads ? ", the leader" : ", a follower");
}

}  // namespace
}  // namespace story_pattern

bool StoryPattern::has_type_of(const Sighting& seen) const {
  if (!seen.message) return !trigger.message && trigger.fact.type == seen.fact.fact.type;
  if (!trigger.message || trigger.message->at_receiver != seen.is_receipt) return false;
  const std::string& type = trigger.message->pattern.type;
  return type == kAnyMessage || type == seen.message.name();
}

bool StoryPattern::has_type_of(const StoryPattern& other) const {
  return trigger.fact.type == other.trigger.fact.type &&
         story_pattern::type_name_of(*this) == story_pattern::type_name_of(other) &&
         story_pattern::is_receipt(*this) == story_pattern::is_receipt(other);
}

bool StoryPattern::matches(const Sighting& seen, const Groups& groups) const {
  return has_type_of(seen) && story_pattern::has_node(*this, seen) &&
         story_pattern::has_group(*this, seen) && seen.sender().is_among(from) &&
         seen.receiver().is_among(to) &&
         (!where || where->hold(story_pattern::fields_of(seen, groups)));
}

std::vector<std::string> StoryPattern::unmet(const Sighting& seen, const Groups& groups) const {
  using story_pattern::node_text;
  std::vector<std::string> out;
  if (!story_pattern::has_node(*this, seen))
    out.push_back(R"("node" excludes )" + node_text(seen.node, node, groups));
  if (!seen.sender().is_among(from))
    out.push_back(R"("from" excludes )" + node_text(seen.sender(), from, groups));
  if (!seen.receiver().is_among(to))
    out.push_back(R"("to" excludes )" + node_text(seen.receiver(), to, groups));
  if (!story_pattern::has_group(*this, seen)) out.emplace_back(R"("in" excludes its group)");
  if (!where) return out;
  for (const std::string& value : where->unmet(story_pattern::fields_of(seen, groups)))
    out.push_back(R"("where" excludes )" + value);
  return out;
}

bool StoryPattern::admits_node(const NodeRoles& roles) const {
  return roles.is_among(node) && roles.is_among(story_pattern::is_receipt(*this) ? to : from);
}

bool StoryPattern::admits_peer(const NodeRoles& roles) const {
  return roles.is_among(story_pattern::is_receipt(*this) ? from : to);
}

std::vector<NodeRoles> StoryPattern::possible_roles(const Groups& groups,
                                                    std::set<NodeId> nodes) const {
  for (const std::vector<NodeId>& some : {groups.servers(), groups.clients()})
    nodes.insert(some.begin(), some.end());
  for (const auto* targets : {&node, &from, &to}) {
    for (const Target& target : *targets) nodes.insert(target.nodes.begin(), target.nodes.end());
  }
  std::vector<NodeRoles> out;
  for (const NodeId id : nodes) {
    for (const bool leads : {false, true}) {
      if (leads && !groups.is_server(id)) continue;
      for (const auto& [is_up, is_paused] : {std::pair(true, false), {true, true}, {false, false}})
        out.push_back({id, groups.of(id), groups.is_server(id), is_up, is_paused, leads});
    }
  }
  return out;
}

// Equal patterns select the same nodes in the same roles.
void StoryPattern::normalise(const Groups& groups) {
  normal_form = to_json(story_pattern::type_name_of(*this)) + std::to_string(trigger.nth) +
                (story_pattern::is_receipt(*this) ? "<" : ">") + std::to_string(trigger.fact.group);
  if (where) normal_form += where->normal_form();
  std::vector<NodeRoles> candidates = possible_roles(groups);
  // These stand for the nodes that a protocol adds, such as an administrator.
  for (uint16_t group = 0; group < groups.size(); ++group) candidates.push_back({kNoNode, group});
  if (is_server_fact)
    std::erase_if(candidates, [](const NodeRoles& one) { return !one.is_server; });
  for (const auto admits : {&StoryPattern::admits_node, &StoryPattern::admits_peer}) {
    normal_form += ';';
    const auto is_left_out = [&](const NodeRoles& one) { return !(this->*admits)(one); };
    if (std::none_of(candidates.begin(), candidates.end(), is_left_out)) continue;
    for (const NodeRoles& one : candidates) {
      normal_form += (this->*admits)(one) ? std::to_string(one.id.value) + ',' : ",";
    }
  }
}

}  // namespace ordain
