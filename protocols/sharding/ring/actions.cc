#include "protocols/sharding/ring/actions.h"

#include <set>
#include <utility>

#include "protocols/kv/actions.h"
#include "protocols/kv/membership.h"
#include "protocols/sharding/ring/config.h"

namespace ordain::ring_store {
namespace {

std::shared_ptr<const void> config_for_story(const ClusterPlan& plan) {
  Config config = plan.config_as<Config>();
  config.in_story = true;
  if (config.members.empty()) config.members = kv::initial_members(plan);
  config.story_changes = !kv::member_requests(plan).empty();
  return std::make_shared<const Config>(std::move(config));
}

}  // namespace

void add_actions(Protocol& protocol) {
  ActionSpec put = kv::put_action();
  put.needs_new_value = true;
  add_action(protocol.actions, std::move(put));
  ActionSpec get = kv::get_action();
  get.about = "reads a key, and returns its value, null, or a list of siblings";
  add_action(protocol.actions, std::move(get));
  const auto add = [&](kv::MemberChange change, const char* about) {
    ActionSpec action = kv::member_action(change, about);
    action.statuses.emplace_back("refused");
    if (change == kv::MemberChange::join) {
      action.starts_outside = [](const ClusterPlan& plan, NodeId server) {
        return kv::lacks_member(plan.config_as<Config>().members, server);
      };
    }
    add_action(protocol.actions, std::move(action));
  };
  add(kv::MemberChange::join, "adds a server, or a list of servers, to the ring");
  add(kv::MemberChange::leave, "removes a server, or a list of servers, from the ring");
  protocol.config_for_story = config_for_story;
}

std::vector<Problem> story_problems(const ClusterPlan& plan) {
  const auto& config = plan.config_as<Config>();
  if (config.story_changes && !config.changes.empty()) return {kv::competing_schedule("changes")};
  std::set<std::pair<uint64_t, int64_t>> written;
  for (const ActionCall& call : entry_calls(plan)) {
    const auto* put = std::any_cast<kv::StoryOperation>(&call.argument);
    if (put == nullptr || put->function != Function::put) continue;
    if (written.emplace(put->key, put->value).second) continue;
    return {{"/events", "two entries put the same value under one key",
             "a new value each time, by which the checks identify a version", ""}};
  }
  return {};
}

}  // namespace ordain::ring_store
