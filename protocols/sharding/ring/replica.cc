// What a replica does for a coordinator, and how a server keeps what it is given.
#include "protocols/kv/log_compaction.h"
#include "protocols/sharding/ring/server.h"

namespace ordain::ring_store {

// Strict quorums meet if they are of one ring, so a request that was made for another is refused.
// Whoever is behind learns of the newer ring by that.
bool Server::may_answer(uint64_t of_ring, NodeId from, Ctx& ctx) {
  if (ctx.config().sloppy || of_ring == ring.number) return true;
  ctx.send(from, Gossip{ring, peers.known});
  return false;
}

// With strict quorums a server is silent until it has what the ring has made its own.
void Server::handle(const Read& read, NodeId from, Ctx& ctx) {
  if (!may_answer(read.ring, from, ctx) || (!ready && !ctx.config().sloppy)) return;
  const auto found = store.find(placement::position_of(read.key));
  ctx.send(from, ReadReply{read.operation, read.ring,
                           found == store.end() ? Payload() : found->second.siblings});
}

// With strict quorums a write waits until no read of the ring before can find a quorum any more:
// such a read would not see it.
void Server::handle(const Write& write, NodeId from, Ctx& ctx) {
  const Config& config = ctx.config();
  if (!may_answer(write.ring, from, ctx)) return;
  if (!config.sloppy && peers.unaware(ring.before, ring.number) >= config.r) return;
  keep({write.key, write.siblings}, ctx);
  if (write.hint.valid()) ctx.fact(HintKept{write.key, write.hint});
  ctx.send(from, WriteReply{write.operation, write.ring});
}

// Merges it with what is there. False: it was known.
bool Server::keep(const Entry& entry, Ctx& ctx) {
  if (!entry.siblings) return false;
  const uint64_t position = placement::position_of(entry.key);
  const auto known = store.find(position);
  if (known != store.end() && known->second.siblings == entry.siblings) return false;
  Siblings merged = known == store.end() ? Siblings{} : known->second.siblings.as<Siblings>();
  if (!merged.merge(entry.siblings.as<Siblings>())) return false;
  if (ctx.config().broken(Mutant::last_write_wins)) merged.versions = {merged.versions.back()};
  const Kept& now = store[position] = {entry.key, Payload::make(std::move(merged)), {}};
  save({now.key, now.siblings}, ctx);
  tell(now, ctx);
  return true;
}

// Requires that the store has the change already.
void Server::save(KeptRecord record, Ctx& ctx) {
  ctx.append(Area::log, ++last_record, std::move(record));
  if (!ctx.config().compacts_log || !kv::is_compaction_due(last_record, store.size())) return;
  const uint64_t first_copy = last_record + 1;
  for (const auto& [position, kept] : store)
    ctx.append(Area::log, ++last_record, KeptRecord{kept.key, kept.siblings});
  ctx.truncate_before(Area::log, first_copy);
}

size_t Server::keep_all(const Entries& entries, Ctx& ctx) {
  size_t news = 0;
  for (const Entry& entry : entries) news += keep(entry, ctx) ? 1 : 0;
  return news;
}

void Server::tell(const Kept& kept, Ctx& ctx) const {
  const std::vector<Version>& versions = kept.siblings.as<Siblings>().versions;
  const uint32_t angle = sharding::angle(placement::position_of(kept.key));
  for (size_t i = 0; i < versions.size(); ++i)
    ctx.fact(Held{kept.key, angle, versions[i].value, i + 1, versions.size()});
}

}  // namespace ordain::ring_store
