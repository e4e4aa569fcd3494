// Client interaction: section 8, with the sessions of the thesis (6.3) for exactly-once semantics.
#include <algorithm>

#include "protocols/raft/server.h"

namespace ordain::raft {

// A server that does not lead refuses the request, and names the last leader that it knows of. A
// command that has been executed gets its remembered answer; one that is new, or whose fate is
// open, goes into the log (again: applying it a second time changes nothing).
void Server::handle(const kv::Request& request, NodeId client, Ctx& ctx) {
  const kv::Command& command = request.command;
  if (bypasses_log(command, ctx)) return begin_read(command, client, ctx);
  if (role != Role::leader) {
    return reply_to_client(client, command.sequence, {kv::Status::redirect, false, 0}, ctx);
  }
  if (const kv::Result* known = machine.answered(client, command.sequence)) {
    return reply_to_client(client, command.sequence, *known, ctx);
  }
  if (transfer_to.valid()) {  // thesis, 3.10: the next leader takes it
    return ctx.send(client,
                    kv::Reply{command.sequence, {kv::Status::redirect, false, 0}, transfer_to});
  }
  if (!ctx.config().broken(Mutant::retry_storm) && is_replicating(command)) return;
  append_as_leader(command, ctx);
}

// Returns whether the command is an uncommitted entry of this term, whose client gets a reply when
// it commits. If each retry were appended, a queue longer than the clients' timeout would keep
// growing. An entry of an earlier term does not count: it commits only with one of this term.
bool Server::is_replicating(const kv::Command& command) const {
  const uint64_t settled = std::max(commit_index, log.base_index());
  for (uint64_t i = log.last_index(); i > settled && log.term_at(i) == current_term; --i) {
    if (!log.holds_configuration(i) && command.is_retry_of(log.entry(i).command)) return true;
  }
  return false;
}

// A read, where reads do (thesis, 6.4): at the leader, or at a follower that knows of one.
bool Server::bypasses_log(const kv::Command& command, const Ctx& ctx) const {
  const auto& config = ctx.config();
  if (config.reads == Reads::log || !command.reads()) return false;
  return role == Role::leader || (config.follower_reads && leader.valid());
}

void Server::reply_to_client(NodeId client, uint64_t sequence, const kv::Result& result, Ctx& ctx) {
  ctx.send(client, kv::Reply{sequence, result, leader});
}

}  // namespace ordain::raft
