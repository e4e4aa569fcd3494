#include "protocols/sharding/store/actions.h"

#include "protocols/kv/membership.h"
#include "protocols/sharding/store/messages.h"

namespace ordain::sharded_store {
namespace {

NodeId read_shard_group(const At& at, ActionReader& in) {
  const size_t before = in.reading().count();
  const NodeId group = in.subject(at);
  if (group == kController && in.reading().count() == before)
    in.expected(at, "a group other than the controller");
  return group;
}

Change read_change(ChangeKind kind, ActionReader& in) {
  if (kind == ChangeKind::leave && in.plan().servers < 3)
    in.reading().problem(in.argument(), "the only group cannot leave", "3 nodes or more");
  if (kind == ChangeKind::join || kind == ChangeKind::leave)
    return {kind, 0, read_shard_group(in.argument(), in)};
  Change out{kind, in.key(in.argument()), {}};
  if (kind != ChangeKind::move) return out;
  if (const std::optional<At> to = in.option("to")) {
    out.to = read_shard_group(*to, in);
  } else {
    in.reading().problem(in.argument(), R"(a move needs "to")", R"({"move": "x", "to": "n3"})");
  }
  return out;
}

std::shared_ptr<const void> config_for_story(const ClusterPlan& plan) {
  Config config = plan.config_as<Config>();
  config.in_story = true;
  NodeBits named;
  for (const ActionCall& call : story_calls(plan)) {
    const auto* change = std::any_cast<Change>(&call.argument);
    if (change == nullptr) continue;
    config.story_changes = true;
    if (named.add(change->to) && change->kind == ChangeKind::join) config.spares.add(change->to);
  }
  return std::make_shared<const Config>(std::move(config));
}

}  // namespace

void add_operator_actions(Protocol& protocol) {
  const auto add = [&](ChangeKind kind, const char* about, const char* example) {
    ActionSpec action{.name = std::string(enum_name(kind)),
                      .about = about,
                      .example = example,
                      .read = [kind](ActionReader& in) { return read_change(kind, in); },
                      .statuses = {"ok", "refused"},
                      .performer = Performer::last_node};
    if (kind == ChangeKind::move) action.options = {{"to", "the group that receives the shard"}};
    if (kind == ChangeKind::join) {
      action.starts_outside = [](const ClusterPlan& plan, NodeId group) {
        return plan.config_as<Config>().spares.has(group);
      };
    }
    add_action(protocol.actions, std::move(action));
  };
  add(ChangeKind::move, "moves a key's shard to a group", R"({"move": "x", "to": "n3"})");
  add(ChangeKind::split, "splits a shard, so that a new one begins at a key", R"({"split": "y"})");
  add(ChangeKind::merge, "merges the shard that begins at a key into the one before it",
      R"({"merge": "y"})");
  add(ChangeKind::join, "adds a group, which gets its share of the shards", R"({"join": "n3"})");
  add(ChangeKind::leave, "moves all shards of a group to the others", R"({"leave": "n2"})");
  protocol.config_for_story = config_for_story;
}

std::vector<Problem> story_problems(const ClusterPlan& plan) {
  const auto& config = plan.config_as<Config>();
  std::vector<Problem> out;
  if (config.story_changes && !config.changes.empty())
    out.push_back(kv::competing_schedule("changes"));
  if (!config.spares.empty() && config.spares.count() + 1 >= plan.servers)
    out.push_back(
        {"/events", "every group joins later, so none has the first shard", "one more node", ""});
  for (const ActionCall& call : entry_calls(plan)) {
    if (std::any_cast<Change>(&call.argument) != nullptr) continue;
    if (call.to != kController && call.subject != kController) continue;
    out.push_back({"/events", "\"" + call.name + "\" names the controller, which has no data",
                   "a group that can hold shards", ""});
  }
  return out;
}

}  // namespace ordain::sharded_store
