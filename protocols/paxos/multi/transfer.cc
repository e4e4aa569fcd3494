// Flow control. Requests are repeated at every heartbeat, and a reply may be large: a snapshot, or
// many slots. If a large reply takes longer on its link than a heartbeat, one copy per request
// would queue without bound.
//
// So a server that is asked again for state that it has already sent sends a small TransferCheck
// instead. The check queues behind the data. Its reply therefore shows that the data has arrived or
// was lost, and names the slot to continue from. A leader treats unacknowledged Accepts alike.
#include <algorithm>

#include "protocols/paxos/multi/server.h"

namespace ordain::multi_paxos {

// Returns whether the state of these slots may be sent now. If not, sends a check.
bool Server::begin_transfer(NodeId to, uint64_t first_slot, uint64_t last_slot, Ctx& ctx) {
  const bool few = first_slot + kFewSlots > std::max(last_slot, slot_out - 1);
  if (first_slot > log.base() && few) return true;
  Transfer& latest = transfers[to];
  if (first_slot <= latest.last_slot) {
    ctx.send(to, TransferCheck{latest.number, 0});
    return false;
  }
  latest = {latest.number + 1, last_slot};
  return true;
}

// Sends the snapshot to a server that has asked about a slot within it.
void Server::send_snapshot(NodeId to, uint64_t slot, Ctx& ctx) {
  if (begin_transfer(to, slot, log.base(), ctx)) ctx.send_payload(to, snapshot);
}

void Server::on(const TransferCheck& check, NodeId from, Ctx& ctx) {
  ctx.send(from, TransferCheckReply{check.transfer, check.round, slot_out});
}

// Only a check that was sent after the latest copy of the data counts.
void Server::on(const TransferCheckReply& reply, NodeId from, Ctx& ctx) {
  if (reply.transfer == 0) {
    if (role != Role::leader || reply.round <= pulses[from.value].resent) return;
    pulses[from.value].resent = round;
    return resend(from, reply.round, ctx);
  }
  const auto found = transfers.find(from);
  if (found == transfers.end() || found->second.number != reply.transfer) return;
  found->second.last_slot = 0;
  on(CatchUp{reply.slot}, from, ctx);
}

}  // namespace ordain::multi_paxos
