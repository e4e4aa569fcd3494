#include "sim/scenario/story/impossible_patterns.h"

#include <algorithm>

#include "sim/fault/comparison.h"
#include "sim/scenario/story/field_bound.h"
#include "sim/scenario/story/message_pattern.h"
#include "sim/story/late_servers.h"
#include "sim/story/story_pattern.h"

namespace ordain {
namespace {

// If any whole number meets all bounds, then so does one that is within 2 of some bound.
bool admits_a_number(const std::vector<std::pair<Comparison, int128>>& bounds) {
  for (const auto& near : bounds) {
    for (int128 number = near.second - 2; number <= near.second + 2; ++number) {
      const auto is_met = [&](const std::pair<Comparison, int128>& bound) {
        return holds(number > bound.second ? 1 : 0, bound.first, bound.second > number ? 1 : 0);
      };
      if (std::all_of(bounds.begin(), bounds.end(), is_met)) return true;
    }
  }
  return bounds.empty();
}

bool has_late_server(const std::vector<Target>& targets) {
  return std::any_of(targets.begin(), targets.end(), [](const Target& target) {
    return std::any_of(target.nodes.begin(), target.nodes.end(), is_placeholder);
  });
}

bool is_of_never(const At& pattern) { return pattern.step == "/never"; }

}  // namespace

bool note_impossible_bounds(const At& object, bool is_unsigned, Reading& reading) {
  const Value& signs = object.value;
  std::vector<std::pair<Comparison, int128>> bounds;
  if (is_unsigned) bounds.emplace_back(Comparison::greater_equal, 0);
  for (size_t i = 0; i < signs.keys.size(); ++i) {
    const std::optional<Comparison> sign = comparison_named(signs.keys[i].name);
    if (!sign || !signs.items[i].items.empty()) continue;
    if (const auto bound = parse_quantity(compact_json(signs.items[i])))
      bounds.emplace_back(*sign, *bound);
  }
  const Value *wanted = signs.find("="), *unwanted = signs.find("!=");
  const bool excludes_itself =
      wanted != nullptr && unwanted != nullptr && compact_json(*wanted) == compact_json(*unwanted);
  if (!excludes_itself && admits_a_number(bounds)) return false;
  reading.mistake(object, "this condition cannot match any value", "check its comparisons");
  return true;
}

bool note_impossible_nodes(const At& at, const StoryPattern& pattern, bool is_expectation,
                           Reading& reading) {
  if (has_late_server(pattern.node) || has_late_server(pattern.from) || has_late_server(pattern.to))
    return false;
  std::set<NodeId> actors, peers;
  bool is_down = false;
  for (const NodeRoles& roles : pattern.possible_roles(reading.nodes())) {
    if (pattern.admits_peer(roles)) peers.insert(roles.id);
    if (!pattern.admits_node(roles)) continue;
    if (roles.is_up) actors.insert(roles.id);
    is_down = is_down || !roles.is_up;
  }
  const std::string doubt = "this pattern cannot match, because ";
  if (pattern.state && pattern.node.size() == 1 && pattern.node[0].kind == TargetKind::any_client) {
    reading.mistake(at, doubt + "its fields are those of a server",
                    R"(name the client, as in "c1")");
  } else if (actors.empty() && is_down) {
    reading.mistake(at, doubt + "a crashed server has no events and no state",
                    R"(give the crash a "name", and use that)");
  } else if (actors.empty() || peers.empty()) {
    reading.mistake(at, doubt + "no node fits it",
                    R"("node" is the sender under "sent", and the receiver under "received")");
  } else if (pattern.trigger.message && !is_expectation && actors.size() == 1 && actors == peers) {
    reading.mistake(at, doubt + R"("when" does not see a node's messages to itself)",
                    "wait for a fact or step");
  } else {
    return false;
  }
  return true;
}

// Such a follower could only be a deposed leader, and a name says that better.
bool note_leading_follower(const At& at, const StoryPattern& pattern, const Protocol& protocol,
                           Reading& reading) {
  const Value* role = at.value.at_pointer("/state/role");
  if (role != nullptr && role->find("=") != nullptr) role = role->find("=");
  const auto follows = [](const Target& target) {
    return target.kind == TargetKind::follower || target.kind == TargetKind::followers;
  };
  if (!is_of_never(at) || role == nullptr || !protocol.role_leads(role->text) ||
      !std::all_of(pattern.node.begin(), pattern.node.end(), follows))
    return false;
  reading.mistake(at, "this state contradicts its role: a server that is elected is no follower",
                  R"(give the server a "name" in an earlier entry, and use that)");
  return true;
}

// A node may still get a message that it ignores, so a match is not ruled out. Only a `never` would
// pass without one.
void note_unfit_receivers(const At& at, const StoryPattern& pattern, MessageCatalog& catalog,
                          Reading& reading) {
  const MessageTrigger& message = *pattern.trigger.message;
  StoryPattern receivers{.to = pattern.to};
  if (message.at_receiver && pattern.to.empty()) receivers.to = pattern.node;
  if (receivers.to.empty() || has_late_server(receivers.to) || message.pattern.type == kAnyMessage)
    return;
  const std::set<NodeId> handlers = catalog.handlers(message.pattern.type);
  if (handlers.empty()) return;
  for (const NodeRoles& roles : receivers.possible_roles(reading.nodes(), handlers)) {
    if (handlers.contains(roles.id) && roles.is_among(receivers.to)) return;
  }
  (reading.*(is_of_never(at) ? &Reading::mistake : &Reading::warn))(
      at,
      "this pattern may never match, because none of its receivers handles " + message.pattern.type,
      reading.nodes().is_server(*handlers.begin())
          ? "it is handled by " +
                short_node_list({handlers.begin(), handlers.end()}, reading.nodes())
          : R"("any" and "all" mean servers; use "any_client")");
}

}  // namespace ordain
