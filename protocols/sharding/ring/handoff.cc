// What lies here and belongs to others: hints (DeCandia et al., 4.6), and ranges that a change of
// the ring has given away (4.9).
//
// The paper's hint goes to the owner for whom it was kept. Here a key goes to all of its owners,
// and is forgotten when each of them has it: it may have reached none of the others, and two
// servers may have stood in for the same one. So whenever a copy is forgotten there are n others.
#include "protocols/sharding/ring/server.h"

namespace ordain::ring_store {
namespace {

std::vector<Receipt> receipts_of(const Entries& entries) {
  std::vector<Receipt> out;
  for (const Entry& entry : entries) out.push_back({entry.key, entry.siblings.hash()});
  return out;
}

}  // namespace

void Server::hand_over(Ctx& ctx) {
  const Config& config = ctx.config();
  std::map<NodeId, Entries> due;
  for (const auto& [position, kept] : store) {
    const NodeBits owners = topology.owners(position);
    if (owners.has(self)) continue;
    owners.for_each([&, &entry = kept](NodeId owner) {
      if (entry.confirmed.has(owner) || peers.suspected.has(owner)) return;
      due[owner].push_back({entry.key, entry.siblings});
    });
  }
  for (const auto& [owner, entries] : due) {
    ctx.send(owner, Transfer{ring.number, true, entries});
    if (config.broken(Mutant::delete_before_ack))
      handle(Confirmed{ring.number, receipts_of(entries)}, owner, ctx);
  }
  ctx.set_timer(Timer::handoff, config.handoff);
}

// Who knows another ring may take itself for somebody who only keeps the key for others: it
// confirms nothing.
void Server::handle(const Transfer& transfer, NodeId from, Ctx& ctx) {
  keep_all(transfer.entries, ctx);
  if (transfer.confirm && transfer.ring == ring.number)
    ctx.send(from, Confirmed{ring.number, receipts_of(transfer.entries)});
}

void Server::handle(const Confirmed& confirmed, NodeId from, Ctx& ctx) {
  if (confirmed.ring != ring.number) return;
  for (const Receipt& receipt : confirmed.receipts) {
    const auto found = store.find(placement::position_of(receipt.key));
    if (found == store.end() || found->second.siblings.hash() != receipt.hash) continue;
    NodeBits& having = found->second.confirmed;
    having.add(from);
    const NodeBits owners = topology.owners(found->first);
    if (owners.has(self) || (having & owners) != owners) continue;
    store.erase(found);
    save({receipt.key, {}}, ctx);
    ctx.fact(HandedOver{receipt.key, owners});
  }
}

}  // namespace ordain::ring_store
