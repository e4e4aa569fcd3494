#include "protocols/kv/membership.h"

#include <array>
#include <set>
#include <utility>

#include "sim/base/strings.h"

namespace ordain::kv {
namespace {

MemberRequest read_member_request(MemberChange change, ActionReader& in) {
  if (change == MemberChange::transfer) {
    in.subject(in.argument());
  } else {
    in.subjects(in.argument());
  }
  return {change};
}

}  // namespace

ActionSpec member_action(MemberChange change, std::string about) {
  constexpr std::array kNames{"join", "leave", "learner", "transfer"};
  const std::string name = kNames.at(static_cast<size_t>(change));
  ActionSpec out{.name = name,
                 .about = std::move(about),
                 .example = "{\"" + name + R"(": "n3"})",
                 .read = [change](ActionReader& in) { return read_member_request(change, in); },
                 .performer = Performer::last_node};
  if (change == MemberChange::leave) out.more_examples = {R"({"leave": ["n2", "n3"]})"};
  if (change == MemberChange::join) out.more_examples = {R"({"join": ["n2", "n3"]})"};
  return out;
}

MemberRequest member_request(const ActionCall& call) {
  MemberRequest out = call.as<MemberRequest>();
  out.servers = call.subject.valid() ? std::vector{call.subject} : call.subjects;
  return out;
}

std::vector<MemberRequest> member_requests(const ClusterPlan& plan) {
  std::vector<MemberRequest> out;
  for (const ActionCall& call : story_calls(plan)) {
    if (std::any_cast<MemberRequest>(&call.argument) != nullptr)
      out.push_back(member_request(call));
  }
  return out;
}

std::vector<NodeId> spare_servers(const ClusterPlan& plan) {
  std::vector<NodeId> out;
  std::set<NodeId> named;
  for (const MemberRequest& request : member_requests(plan)) {
    if (request.change == MemberChange::transfer) continue;
    for (const NodeId server : request.servers) {
      const bool is_first = named.insert(server).second;
      if (is_first && request.change != MemberChange::leave) out.push_back(server);
    }
  }
  return out;
}

std::vector<NodeId> initial_members(const ClusterPlan& plan) {
  const std::vector<NodeId> spares = spare_servers(plan);
  std::vector<NodeId> out;
  for (NodeId server(0); !spares.empty() && server.value < plan.servers; ++server.value) {
    if (!is_listed(server, spares)) out.push_back(server);
  }
  return out;
}

std::string why_refused(const ClusterPlan& plan, size_t call, const std::vector<NodeId>& voters,
                        uint32_t fewest) {
  std::set<NodeId> now(voters.begin(), voters.end());
  for (NodeId server(0); voters.empty() && server.value < plan.servers; ++server.value)
    now.insert(server);
  const std::vector<ActionCall> calls = entry_calls(plan);
  std::string out;
  for (size_t i = 0; i <= call; ++i) {
    if (std::any_cast<MemberRequest>(&calls[i].argument) == nullptr) continue;
    const auto [change, servers] = member_request(calls[i]);
    if (servers.empty()) return "";  // only the run tells whom a role stands for
    if (change == MemberChange::transfer) {
      out = now.contains(servers.front()) ? "" : "its server has no vote at that point";
      continue;
    }
    std::set<NodeId> next = now;
    for (const NodeId server : servers) next.erase(server);
    if (change == MemberChange::join) next.insert(servers.begin(), servers.end());
    out = next.size() >= fewest || next == now ? "" : "it would leave too few voters";
    if (out.empty()) now = std::move(next);
  }
  return out;
}

Problem competing_schedule(const std::string& key) {
  return {"/" + key, "\"" + key + R"(" and "events" both have requests of the operator)",
          R"(all of them in "events")", ""};
}

}  // namespace ordain::kv
