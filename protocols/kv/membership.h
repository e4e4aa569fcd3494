// The actions with which a story changes a cluster's members or its leader. The protocol's last
// node, its operator, performs them.
#pragma once

#include <string>
#include <vector>

#include "sim/base/strings.h"
#include "sim/scenario/actions.h"

namespace ordain::kv {

enum class MemberChange : uint8_t { join, leave, learner, transfer };

struct MemberRequest {
  MemberChange change = MemberChange::join;
  std::vector<NodeId> servers{};
};

// Returns the action that is named after the change.
ActionSpec member_action(MemberChange change, std::string about);

// Returns the request of such an action. Before the run, it lacks a server that is given by role.
MemberRequest member_request(const ActionCall& call);
std::vector<MemberRequest> member_requests(const ClusterPlan& plan);

// Returns the servers that the story adds without having removed them.
std::vector<NodeId> spare_servers(const ClusterPlan& plan);
// Returns the other servers, or nothing if there are no spares.
std::vector<NodeId> initial_members(const ClusterPlan& plan);
// Returns whether a configuration's list of first members lacks the server. An empty one has all.
inline bool lacks_member(const std::vector<NodeId>& members, NodeId server) {
  return !members.empty() && !is_listed(server, members);
}

// For ActionSpec::why_unanswered, where the operator repeats a refused request for ever. `voters`
// are those at the start, or empty for all servers. A change must leave at least `fewest`.
std::string why_refused(const ClusterPlan& plan, size_t call, const std::vector<NodeId>& voters,
                        uint32_t fewest);

// Returns the error for a schedule in the configuration that would compete with the story.
Problem competing_schedule(const std::string& key);

}  // namespace ordain::kv
