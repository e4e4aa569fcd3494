// Finds the servers for which the names and roles of a story stand.
#include <algorithm>

#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/story/story_director.h"
#include "sim/world/fault_targets.h"

namespace ordain {

void StoryDirector::note_servers(uint32_t index, std::vector<NodeId> servers) {
  std::erase(servers, kNoNode);
  if (!story_.is_exact && servers.size() > 1) servers.resize(1);
  std::vector<NodeId>& known = progress_.entries[index].servers;
  if (!known.empty() && known != servers) progress_.names_vary = true;
  known = std::move(servers);
  check_blind_triggers();
}

// Before the first election, a "follower" could become the leader.
bool StoryDirector::awaits_first_leader(TargetKind role) const {
  if (role != TargetKind::follower && role != TargetKind::followers) return false;
  return world_.awaits_first_election();
}

// Gives the call the servers of its names and roles.
StoryDirector::Obstacle StoryDirector::address(const Firing& firing, ActionCall& call) const {
  const StoryEntry& entry = story_.entries[firing.index()];
  if (entry.subject && entry.subject->entry &&
      progress_.entries[*entry.subject->entry].servers.size() > 1)
    return {"it takes one server, but its name stood for several", true};
  if (!resolve(entry.to, firing, call.to) || !resolve(entry.subject, firing, call.subject))
    return {"no server had the name or role that it addresses"};
  ServerSets late;
  if (std::string lack = resolve(entry.subjects, firing, nullptr, late); !lack.empty())
    return {lack};
  for (const std::vector<NodeId>& nodes : late) {
    for (const NodeId node : nodes) {
      if (!world_.groups().is_server(node))
        return {world_.groups().name(node) + " is no server", true};
      const NodeId server = world_.groups()[group_].inside(node);
      if (!is_listed(server, call.subjects)) call.subjects.push_back(server);
    }
  }
  if (!late.empty() && call.subjects.size() == 1)
    call.subject = std::exchange(call.subjects, {})[0];
  return {};
}

// Leaves `out` as it is unless the server is chosen late. Returns false if there is none yet.
bool StoryDirector::resolve(const std::optional<ServerRef>& server, const Firing& firing,
                            NodeId& out) const {
  if (!server) return true;
  std::vector<NodeId> found;
  if (server->entry) found = progress_.entries[*server->entry].servers;
  if (!server->entry && !awaits_first_leader(server->role.kind))
    found = nodes_of_target(world_, {server->role.kind, {}, group_}, firing.id, firing.reporter);
  if (found.empty() || !world_.groups().is_server(found.front())) return false;
  out = world_.groups()[group_].inside(found.front());
  return true;
}

// Definite servers come first, then the sampled ones, and a role such as "followers" gets the rest.
std::string StoryDirector::resolve(const ServerRefs& part, const Firing& firing,
                                   const Action* fault, ServerSets& out) const {
  if (part.refs.empty()) return "";
  out.resize(part.refs.size());
  std::vector<NodeId> taken = part.written;
  const auto fits = [&](NodeId node) {
    return !is_listed(node, taken) && (fault == nullptr || is_good_choice(*fault, node));
  };
  for (const Selects how : {Selects::definite, Selects::sample, Selects::every}) {
    for (size_t i = 0; i < part.refs.size(); ++i) {
      const ServerRef& ref = part.refs[i];
      if (how != (ref.entry ? Selects::definite : selection_of(ref.role.kind))) continue;
      if (ref.entry) {
        const StoryProgress::Entry& named = progress_.entries[*ref.entry];
        out[i] = named.servers;
        if (out[i].empty() && named.match_since_cause && !named.match) {
          return '"' + ref.text +
                 "\" stood for no server, because its entry had not counted the match at " +
                 format_seconds(named.match_since_cause->time.ns) + R"(; see "since")";
        }
      } else if (how == Selects::definite) {
        out[i] =
            resolve_target(ref.role, view_for_target(world_, ref.role, firing.id, firing.reporter),
                           firing.id, world_.choices());
      } else if (!awaits_first_leader(ref.role.kind)) {
        out[i] = choose(ref.role, firing, i + 1, fits);
      }
      if (out[i].empty())
        return '"' + ref.text + "\" stood for no " +
               (how == Selects::definite || taken.empty() ? "server" : "further server");
      taken.insert(taken.end(), out[i].begin(), out[i].end());
    }
  }
  return "";
}

std::vector<NodeId> StoryDirector::choose(const Target& role, const Firing& firing, uint64_t set,
                                          const std::function<bool(NodeId)>& fits) const {
  constexpr uint64_t kOrdinalsPerSet = 10'000;  // above those of the fault's own choices
  const ClusterView view = view_for_target(world_, role, firing.id, firing.reporter);
  std::vector<NodeId> nodes = role.kind == TargetKind::any_client ? view.clients : view.servers;
  std::erase_if(nodes, [&](NodeId node) { return !world_.roles(node).is(role); });
  size_t count = 1;
  if (role.kind == TargetKind::majority) count = nodes.size() / 2 + 1;
  if (role.kind == TargetKind::minority) count = (nodes.size() - 1) / 2;
  std::erase_if(nodes, [&](NodeId node) { return !fits(node); });
  if (selection_of(role.kind) == Selects::every) return nodes;
  if (nodes.size() < count) return {};
  return choose_some(nodes, count, FaultAspect::target, firing.id, world_.choices(),
                     (set + 1) * kOrdinalsPerSet);
}

}  // namespace ordain
