#include "protocols/sharding/ring/server.h"

namespace ordain::ring_store {

Server::Server(const Config& config, NodeId id)
    : self(id),
      ring(config.first_ring()),
      ready(true),
      topology(ring.members, config, id),
      peers(config.servers) {}

Server Server::recover(const Config& config, NodeId id, const Durable& disk) {
  Server server(config, id);
  server.recovered = true;
  server.read_log(disk);
  server.read_ring(config, disk);
  return server;
}

// A torn record ends early, so it was never confirmed: it is cut off. A whole record that fails its
// checksum may have been. A key whose last record is lost stands as an earlier one had it, if the
// log still has one.
void Server::read_log(const Durable& disk) {
  const DurableArea& area = disk.area(static_cast<uint8_t>(Area::log));
  last_record = area.first_index - 1;
  for (const Record& record : area.log) {
    torn = record.torn;
    if (torn) return;
    ++last_record;
    if (record.rotten || !record.value.is<KeptRecord>()) {
      lost = true;
      continue;
    }
    const auto& kept = record.value.as<KeptRecord>();
    const uint64_t position = placement::position_of(kept.key);
    if (kept.siblings) {
      store[position] = {kept.key, kept.siblings, {}};
    } else {
      store.erase(position);
    }
  }
}

void Server::read_ring(const Config& config, const Durable& disk) {
  if (const auto* kept = disk.find<RingRecord>(Area::ring)) {
    ring = kept->ring;
    ready = kept->ready;
    topology = Topology(ring.members, config, self);
  } else if (disk.area(static_cast<uint8_t>(Area::ring)).single.value) {
    lost = true;
  }
  peers.known[self.value].adopted = ring.number;
  peers.known[self.value].ready = ready ? ring.number : ring.number - 1;
}

void Server::on_start(Ctx& ctx) {
  const Config& config = ctx.config();
  if (halted(ctx)) return ctx.fact(Halted{store.size()});
  if (torn) ctx.truncate_from(Area::log, last_record + 1);
  if (recovered) ctx.fact(Recovered{store.size(), lost});
  tell_ring(ctx);
  for (const auto& [position, kept] : store) tell(kept, ctx);
  ctx.set_timer(Timer::gossip, ctx.pick(Pick::start, Duration{}, config.gossip));
  ctx.set_timer(Timer::handoff, config.handoff);
  ctx.set_timer(Timer::anti_entropy, config.anti_entropy);
}

void Server::on_timer(Timer timer, uint64_t key, Ctx& ctx) {
  switch (timer) {
    case Timer::gossip:
      return gossip(ctx);
    case Timer::handoff:
      return hand_over(ctx);
    case Timer::anti_entropy:
      return compare(ctx);
    case Timer::operation:
      return end(key, ctx);
  }
}

}  // namespace ordain::ring_store
