#include "protocols/raft/actions.h"

#include "protocols/raft/config.h"

namespace ordain::raft {
namespace {

// Lists the story's requests in the schedule, which servers, mutants and properties consult.
std::shared_ptr<const void> config_for_story(const ClusterPlan& plan) {
  Config config = plan.config_as<Config>();
  if (config.membership.voters.empty()) config.membership.voters = kv::initial_members(plan);
  for (const auto& request : kv::member_requests(plan)) config.admin.push_back(story_step(request));
  return std::make_shared<const Config>(std::move(config));
}

}  // namespace

void add_operator_actions(Protocol& protocol) {
  const auto add = [&](kv::MemberChange change, const char* about) {
    ActionSpec action = kv::member_action(change, about);
    action.why_unanswered = [](const ClusterPlan& plan, size_t call) {
      const MembershipConfig& membership = plan.config_as<Config>().membership;
      return kv::why_refused(plan, call, membership.voters, membership.fewest);
    };
    if (change == kv::MemberChange::join || change == kv::MemberChange::learner) {
      action.starts_outside = [](const ClusterPlan& plan, NodeId server) {
        return kv::lacks_member(plan.config_as<Config>().membership.voters, server);
      };
    }
    add_action(protocol.actions, std::move(action));
  };
  add(kv::MemberChange::join, "makes a server, or a list of servers, voters");
  add(kv::MemberChange::leave, "removes a server, or a list of servers, from the cluster");
  add(kv::MemberChange::learner, "makes a server, or a list of servers, members without a vote");
  add(kv::MemberChange::transfer, "transfers leadership to a server");
  protocol.config_for_story = config_for_story;
}

AdminStep story_step(const kv::MemberRequest& request) {
  AdminStep out;
  out.command = AdminCommand::transfer;
  if (request.change == kv::MemberChange::join) out.command = AdminCommand::add;
  if (request.change == kv::MemberChange::leave) out.command = AdminCommand::remove;
  if (request.change == kv::MemberChange::learner) out.command = AdminCommand::learner;
  out.servers = request.servers;
  out.in_story = true;
  return out;
}

}  // namespace ordain::raft
