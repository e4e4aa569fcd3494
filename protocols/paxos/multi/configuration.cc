// Who decides on a slot: Lamport, Malkhi and Zhou, "Reconfiguring a State Machine", section 3; PMMC
// 4.1 has it as WINDOW. The configuration is part of the replicated state: a command in slot s
// names the members that decide on the slots from s + alpha on, and nobody proposes in slot
// s + alpha before having executed slot s.
#include <algorithm>

#include "protocols/paxos/multi/server.h"

namespace ordain::multi_paxos {

const Configuration& Server::configuration_of(uint64_t slot) const {
  auto at = configurations.size() - 1;
  while (at > 0 && configurations[at].from > slot) --at;
  return configurations[at];
}

bool Server::is_quorum(const Voters& voters, uint64_t slot) const {
  return paxos::holds_majority(configuration_of(slot).members, voters);
}

// A quorum of each configuration that decides on a slot from here on, as far as is known.
bool Server::is_quorum_from(const Voters& voters, uint64_t slot) const {
  const auto* first = &configuration_of(slot);
  return std::all_of(
      first, configurations.data() + configurations.size(),
      [&](const Configuration& c) { return paxos::holds_majority(c.members, voters); });
}

bool Server::is_member(uint64_t slot) const {
  const auto* first = &configuration_of(slot);
  return std::any_of(first, configurations.data() + configurations.size(),
                     [&](const Configuration& c) { return c.members.has(self); });
}

// A scheduled change: whoever leads then proposes it, again and again until it is done.
void Server::reconfigure(uint64_t number, Ctx& ctx) {
  const auto& config = ctx.config();
  if (configurations.size() > number) return;
  ctx.set_timer(Timer::reconfigure, config.heartbeat * 4, number);
  if (role != Role::leader || configurations.size() != number) return;
  const Change& change = config.reconfigure[number - 1];
  collect(Payload::make(Reconfiguration{number, NodeBits::of(change.members)}), ctx);
}

void Server::on(const AdminRequest& request, NodeId from, Ctx& ctx) {
  if (request.leader.valid()) favour(request.leader, ctx);
  if (role != Role::leader || (request.leader.valid() && request.leader != self)) return;
  const Configuration& latest = configurations.back();
  if (slot_out < latest.from || slot_out <= reported_to) return;
  const NodeBits wanted{(latest.members.bits | request.join.bits) & ~request.leave.bits};
  if (wanted == latest.members) return ctx.send(from, AdminReply{request.number});
  if (!wanted.empty()) collect(Payload::make(Reconfiguration{configurations.size(), wanted}), ctx);
}

// Any member can take over with a higher ballot, once the old leader's lease has expired.
void Server::favour(NodeId leader, Ctx& ctx) {
  if (!configurations.back().members.has(leader)) return;
  if (leader == self && role == Role::follower) spawn_scout(ctx);
  if (leader == self || role != Role::leader || !ctx.config().leases()) return;
  stand_down(ctx);
  restart_election_timer(ctx);
}

void Server::execute(const Reconfiguration& change, uint64_t slot, Ctx& ctx) {
  const auto& config = ctx.config();
  if (change.number != configurations.size()) return;  // done before
  const uint64_t alpha = config.broken(Mutant::reconfig_no_alpha) ? 1 : config.inflight;
  configurations.push_back({slot + alpha, change.members});
  // Urgent: a crash may keep a snapshot that holds the change, and lose what waited for that write.
  // Then nobody executes this slot again, and the properties would judge by the old members.
  ctx.fact_urgent(Reconfigured{change.number, slot, change.members});
}

// A leader that no configuration from here on has stops, and its followers elect another.
void Server::retire_if_left_out(Ctx& ctx) {
  if (role != Role::leader || is_member(slot_out)) return;
  ctx.fact(Retired{ballot.round});
  stand_down(ctx);
  restart_election_timer(ctx);
}

}  // namespace ordain::multi_paxos
