// The acceptor of each register: it refuses a ballot below one that it has seen, and otherwise
// keeps the ballot, or the ballot and the state, before it confirms.
#include <algorithm>

#include "protocols/kv/log_compaction.h"
#include "protocols/paxos/cas/server.h"

namespace ordain::cas_paxos {

void Server::handle(const Prepare& request, NodeId from, Ctx& ctx) {
  Slot& slot = slots[request.key];
  if (request.ballot < slot.promised) return refuse(request.key, request.ballot, from, ctx);
  if (request.ballot > slot.promised) {
    slot.promised = request.ballot;
    save(request.key, ctx);
  }
  ctx.fact(Promised{request.key, request.ballot});
  ctx.send(from, Promise{request.key, request.ballot, slot.accepted, slot.state});
}

// One round trip: with the state comes the next ballot of the same proposer, which the acceptor
// promises as if it had been asked to prepare it.
void Server::handle(const Accept& request, NodeId from, Ctx& ctx) {
  Slot& slot = slots[request.key];
  if (slot.accepted != request.ballot) {  // else it comes again, and is only confirmed
    if (request.ballot < slot.promised) return refuse(request.key, request.ballot, from, ctx);
    slot.promised = std::max(request.ballot, request.next);
    slot.accepted = request.ballot;
    slot.state = request.state;
    save(request.key, ctx);
    ctx.fact(Accepted{request.key, request.ballot, slot.state.hash()});
    if (request.next.valid()) ctx.fact(Promised{request.key, request.next});
  }
  ctx.send(from, Acceptance{request.key, request.ballot});
}

void Server::refuse(uint64_t key, const Ballot& ballot, NodeId from, Ctx& ctx) {
  const Ballot promised = slots[key].promised;
  ctx.fact(Refused{key, ballot, promised});
  ctx.send(from, Nack{key, ballot, promised});
}

void Server::save(uint64_t key, Ctx& ctx) {
  ctx.append(Area::slots, ++last_record, SlotRecord{key, slots[key]});
  if (!ctx.config().compacts_log || !kv::is_compaction_due(last_record, slots.size())) return;
  const uint64_t first_copy = last_record + 1;
  for (const auto& [each, slot] : slots)
    ctx.append(Area::slots, ++last_record, SlotRecord{each, slot});
  ctx.truncate_before(Area::slots, first_copy);
}

}  // namespace ordain::cas_paxos
