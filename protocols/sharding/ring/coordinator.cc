// Coordinating what clients ask for: DeCandia et al., 4.5. Any server does it, whether it owns the
// key or not.
#include "protocols/sharding/ring/server.h"

namespace ordain::ring_store {
namespace {

Payload payload_of(Siblings siblings) {
  return siblings.versions.empty() ? Payload() : Payload::make(std::move(siblings));
}

}  // namespace

// Who takes on more than it can hold dies of it, its clients go to the next, and that has twice as
// much to do: one crash becomes everybody's. So what there is no room for is dropped, the cheapest
// answer there is; its client will ask another server ("load shedding": Beyer et al., Site
// Reliability Engineering, 2016, chapter 22).
bool Server::has_room(Ctx& ctx) const {
  const Config& config = ctx.config();
  if (config.room == 0 || operations.size() < config.room) return true;
  const bool refused = !config.broken(Mutant::no_shedding);
  ctx.fact_urgent(Full{operations.size(), refused});
  return !refused;
}

// The owners, if quorums are strict. Else the N reachable servers nearest the head of the
// preference list: those that are no owners stand in for those that are not healthy, each for one
// (4.6).
std::vector<Server::Target> Server::targets(uint64_t key, Ctx& ctx) const {
  const Config& config = ctx.config();
  const uint64_t position = placement::position_of(key);
  std::vector<NodeId> list = topology.preference_list(position, config.n + peers.suspected.count());
  if (config.broken(Mutant::same_host_twice)) {
    list = topology.preference_list(position);
    for (size_t i = 0; i < list.size(); ++i)
      list[i] = NodeId(topology.ring().node_after(position, i));
  }
  std::vector<Target> out;
  out.reserve(config.n);
  std::vector<NodeId> away;  // owners that are not healthy
  size_t stood_in_for = 0;   // of them
  for (size_t i = 0; i < list.size() && out.size() < config.n; ++i) {
    const bool owner = i < config.n;
    if (!config.sloppy || !peers.suspected.has(list[i])) {
      out.push_back({list[i], owner ? kNoNode : away[stood_in_for++]});
    } else if (owner) {
      away.push_back(list[i]);
    }
  }
  return out;
}

void Server::begin(uint64_t operation, uint64_t key, NodeId client, size_t asked, Ctx& ctx) {
  operations[operation] = {client, key, ring.number, static_cast<uint32_t>(asked), 0, {}, {}, {}};
  ctx.set_timer(Timer::operation, ctx.config().patience, operation);
}

void Server::handle(const Get& get, NodeId client, Ctx& ctx) {
  if (!has_room(ctx)) return;
  const std::vector<Target> replicas = targets(get.key, ctx);
  begin(get.operation, get.key, client, replicas.size(), ctx);
  for (const Target& replica : replicas)
    ctx.send(replica.node, Read{get.operation, ring.number, get.key});
}

void Server::handle(const Put& put, NodeId client, Ctx& ctx) {
  if (!has_room(ctx)) return;
  const std::vector<Target> replicas = targets(put.key, ctx);
  const Payload siblings = Payload::make(Siblings{{{put.value, clock_of(put, ctx)}}});
  begin(put.operation, put.key, client, replicas.size(), ctx);
  NodeBits hosts;
  for (const Target& replica : replicas) {
    hosts.add(replica.node);
    ctx.send(replica.node, Write{put.operation, ring.number, put.key, siblings, replica.hint});
  }
  ctx.fact(HostsChosen{put.key, hosts, peers.suspected});
  if (!ctx.config().in_story) return;
  NodeBits owners;
  for (const Target& replica : replicas)
    owners.add(replica.hint.valid() ? replica.hint : replica.node);
  ctx.fact(WriteRouted{put.key, hosts, owners});
}

// The new version's: what its client had seen, and one write more.
Clock Server::clock_of(const Put& put, Ctx& ctx) const {
  const Config& config = ctx.config();
  Clock clock = config.broken(Mutant::context_ignored) ? Clock{} : put.context;
  if (config.broken(Mutant::clock_by_server)) {
    clock.counts.erase(put.writer);
    ++clock.counts[self.value];
  } else {
    clock.counts[put.writer] = put.count;
  }
  return clock;
}

// Counts a replica's answer, once. None: it is about something else, or too late.
Operation* Server::count(uint64_t operation, uint64_t of_ring, NodeId from, Ctx& ctx) {
  const auto found = operations.find(operation);
  if (found == operations.end() || found->second.ring != of_ring) return nullptr;
  const bool again = !found->second.answered.add(from);
  if (again && !ctx.config().broken(Mutant::duplicate_answers)) return nullptr;
  ++found->second.count;
  return &found->second;
}

void Server::handle(const ReadReply& reply, NodeId from, Ctx& ctx) {
  Operation* const reading = count(reply.operation, reply.ring, from, ctx);
  if (reading == nullptr) return;
  if (reply.siblings) reading->found.merge(reply.siblings.as<Siblings>());
  reading->answers.push_back({from, reply.siblings.hash()});
  if (reading->count == ctx.config().r)
    ctx.send(reading->client, Got{reply.operation, payload_of(reading->found)});
  if (reading->count == reading->asked) end(reply.operation, ctx);
}

void Server::handle(const WriteReply& reply, NodeId from, Ctx& ctx) {
  const Operation* const writing = count(reply.operation, reply.ring, from, ctx);
  if (writing == nullptr) return;
  if (writing->count == ctx.config().w) ctx.send(writing->client, Stored{reply.operation});
  if (writing->count == writing->asked) end(reply.operation, ctx);
}

// All replicas have answered a read, or those that have not are not waited for any longer: owners
// that were behind are brought up to date ("read repair", section 5).
void Server::end(uint64_t operation, Ctx& ctx) {
  const auto found = operations.find(operation);
  if (found == operations.end()) return;
  Operation& over = found->second;
  const Payload newest = payload_of(std::move(over.found));
  const NodeBits owners = topology.owners(placement::position_of(over.key));
  for (const Answer& answer : over.answers) {
    if (answer.hash == newest.hash() || !owners.has(answer.from)) continue;
    ctx.fact(Repaired{over.key, answer.from});
    ctx.send(answer.from, Transfer{ring.number, false, {{over.key, newest}}});
  }
  ctx.cancel_timer(Timer::operation, operation);
  operations.erase(found);
}

}  // namespace ordain::ring_store
