#include "protocols/sharding/placement/server.h"

#include <algorithm>
#include <set>

#include "protocols/sharding/placement/facts.h"

namespace ordain::placement {
namespace {

bool has(const std::vector<NodeId>& nodes, uint32_t node) {
  return std::find(nodes.begin(), nodes.end(), NodeId(node)) != nodes.end();
}

uint64_t most_on_one(const std::vector<uint32_t>& nodes) {
  std::vector<uint64_t> loads;
  for (const uint32_t node : nodes) {
    if (node >= loads.size()) loads.resize(node + 1);
    ++loads[node];
  }
  return loads.empty() ? 0 : *std::max_element(loads.begin(), loads.end());
}

}  // namespace

void Server::on_start(Ctx& ctx) {
  const Config& config = ctx.config();
  if (ctx.self() != NodeId(0)) return;
  salt = ctx.pick(Pick::salt, 0);
  sharding::RingChange first;
  first.join = config.members;
  for (NodeId node(0); config.members.empty() && node.value < config.servers; ++node.value)
    first.join.push_back(node);
  sharding::carry_out(first, members);
  tell_change(first, ctx);
  compare({}, ctx);
  wait(ctx);
}

void Server::wait(Ctx& ctx) {
  const Config& config = ctx.config();
  if (changes == config.changes.size()) return;
  const sharding::RingChange& next = config.changes[changes];
  ctx.set_timer(Timer::change, ctx.pick(Pick::after, next.after_low, next.after_high));
}

void Server::on_timer(Timer, Ctx& ctx) {
  const sharding::RingChange& change = ctx.config().changes[changes++];
  const std::vector<NodeId> before = members;
  sharding::carry_out(change, members);
  tell_change(change, ctx);
  compare(before, ctx);
  wait(ctx);
}

void Server::tell_change(const sharding::RingChange& change, Ctx& ctx) const {
  const Config& config = ctx.config();
  for (const NodeId node : change.leave) ctx.fact(Left{node});
  const Ring ring = ring_of(members, config, salt);
  std::vector<std::vector<uint64_t>> tokens(config.servers);
  for (size_t i = 0; i < ring.size(); ++i) tokens[ring.node(i)].push_back(ring.position(i));
  for (const NodeId node : change.join) {
    for (const uint64_t position : tokens[node.value]) {
      if (config.details) ctx.fact(TokenPlaced{node, sharding::angle(position)});
    }
    ctx.fact(Joined{node, tokens[node.value].size(), changes});
  }
}

// One method after another, over the same requests.
void Server::compare(const std::vector<NodeId>& before, Ctx& ctx) const {
  const Config& config = ctx.config();
  const std::vector<uint64_t> all = requests(config);
  ctx.fact(Requested{changes, members.size(), all.size()});
  for (const Method method : config.methods) {
    const Placing now = place(method, all, members, config, salt);
    Placed out{method, 0, 0, promises_minimal(method, before, members), 0, 0};
    if (!before.empty()) {
      const Placing then = place(method, all, before, config, salt);
      for (size_t i = 0; i < all.size(); ++i) {
        if (now.nodes[i] == then.nodes[i]) continue;
        ++out.moved;
        if (has(before, now.nodes[i]) && has(members, then.nodes[i])) ++out.needless;
      }
    }
    out.most = most_on_one(now.nodes);
    out.steps = now.steps * 100 / all.size();
    ctx.fact(out);
  }
  if (config.details) tell_keys(before, ctx);
  if (config.replicas > 1) report_replicas(ctx);
}

void Server::tell_keys(const std::vector<NodeId>& before, Ctx& ctx) const {
  Config config = ctx.config();
  config.popularity = Popularity::even;
  const std::vector<uint64_t> keys = requests(config);
  const Placing now = place(Method::ring, keys, members, config, salt);
  const Placing then = before.empty() ? Placing{} : place(Method::ring, keys, before, config, salt);
  for (uint64_t key = 0; key < keys.size(); ++key) {
    const NodeId from = before.empty() ? kNoNode : NodeId(then.nodes[key]);
    ctx.fact(KeyPlaced{key, sharding::angle(keys[key]), from, NodeId(now.nodes[key])});
  }
}

void Server::report_replicas(Ctx& ctx) const {
  Config config = ctx.config();
  config.popularity = Popularity::even;
  const std::vector<uint64_t> keys = requests(config);
  const Ring ring = ring_of(members, config, salt);
  std::set<size_t> reported;  // tokens
  for (uint64_t key = 0; key < keys.size(); ++key) {
    if (!reported.insert(ring.successor(keys[key])).second) continue;
    const std::vector<uint32_t> hosts = ring.walk(keys[key], config.replicas);
    for (size_t i = 0; i < hosts.size(); ++i) {
      const uint32_t host =
          config.broken(Mutant::same_host_twice) ? ring.node_after(keys[key], i) : hosts[i];
      ctx.fact(ReplicaPlaced{key, NodeId(host), i + 1, hosts.size()});
    }
  }
}

}  // namespace ordain::placement
