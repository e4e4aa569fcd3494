#include "sim/explore/strategy/echoes.h"

#include <algorithm>
#include <utility>

#include "sim/explore/strategy/step_kinds.h"
#include "sim/world/message_in_flight.h"

namespace ordain {
namespace {

constexpr uint64_t kPercentAfterFacts = 30;  // of the runs
// The n-th fact or request of a kind at a node is rare with a chance of this number in n.
constexpr uint64_t kCertainTimes = 4;
// A link duplicates a message only once, so each type is saved for this percentage of the facts.
constexpr uint64_t kPercentOfFacts = 20;
constexpr size_t kMostEchoes = 500;  // in one run; a repro lists each
// Messages are one burst if less than this fraction of the longest delay lies between them.
constexpr int64_t kBurstsPerDelay = 16;
constexpr uint64_t kLongestLagNs = 10'000;  // of an echo behind its occasion

// A queue for bandwidth would add to the copy's delay.
bool allows_echoes(const LinkConfig& link, const Network& network) {
  return !link.duplicate.zero() && !link.fifo && link.bandwidth == 0 && network.ports().empty();
}

// What else a link does to a message is traced directly after its sending.
bool disturbs(const TraceEvent& event, uint64_t number) {
  return (event.kind == EventKind::drop || event.kind == EventKind::hold ||
          event.kind == EventKind::duplicate || event.kind == EventKind::corrupt) &&
         event.a == number;
}

}  // namespace

Echoes::Echoes(uint64_t key, Duration tail)
    : dice_(key),
      key_(derive_key(key, 1)),
      tail_(tail),
      follows_facts_(dice_.percent(kPercentAfterFacts)) {}

Echoes::Link& Echoes::link(NodeId from, NodeId to) {
  const uint32_t place = link_places_.find(from.value, to.value);
  if (place != NumberMap::kNone) return links_[place];
  link_places_.add(from.value, to.value, static_cast<uint32_t>(links_.size()));
  return links_.emplace_back();
}

uint32_t Echoes::place_of_flow(NodeId from, NodeId to, uint64_t type) {
  std::vector<uint32_t>& places = link(from, to).flows;
  for (const uint32_t place : places) {
    if (flows_[place].type == type) return place;
  }
  places.push_back(static_cast<uint32_t>(flows_.size()));
  receivers_[to.value].flows.push_back(places.back());
  flows_.push_back({type});
  return places.back();
}

void Echoes::observe(const TraceEvent& event, const World& world) {
  if (newest_ && disturbs(event, flows_[*newest_].originals.back().number))
    flows_[*newest_].originals.pop_back();
  newest_.reset();
  if (event.peer == event.node || world.has_healed()) return;
  if (receivers_.empty()) receivers_.resize(world.size());
  if (event.kind == EventKind::send && event.peer.value < world.size()) note_send(event, world);
  if (follows_facts_) {
    if (event.kind == EventKind::fact) note_fact(event);
  } else if (event.kind == EventKind::deliver && event.b == 0) {
    link(event.peer, event.node).latest_type = payload_tag(event.payload);
  }
}

void Echoes::note_send(const TraceEvent& send, const World& world) {
  const LinkConfig& config = world.network().link(send.node, send.peer);
  const bool joins_servers =
      world.groups().is_server(send.node) && world.groups().is_server(send.peer);
  const Duration longest = std::max(config.delay.longest(), joins_servers ? tail_ : Duration{});
  const Duration pause = longest / kBurstsPerDelay;
  const uint32_t place = place_of_flow(send.node, send.peer, payload_tag(send.payload));
  Flow& flow = flows_[place];
  const bool continues_burst = send.time - std::exchange(flow.latest_sent, send.time) < pause;
  if (!follows_facts_) note_request(send, flow, continues_burst);
  if (!allows_echoes(config, world.network())) return;
  // Only the last message of a burst is kept, so that a steady flow does not hide earlier ones.
  std::vector<Original>& kept = flow.originals;
  if (!kept.empty() && send.time - kept.back().earliest < pause) kept.pop_back();
  std::erase_if(kept, [&](const Original& old) { return old.latest < send.time; });
  kept.push_back({send.node, send.peer, send.channel, send.a, send.payload,
                  send.time + config.delay.shortest(), send.time + longest});
  newest_ = place;
}

// Any message may be a request. A retransmission begins no new round.
void Echoes::note_request(const TraceEvent& send, Flow& flow, bool continues_burst) {
  const Link& opposite = link(send.peer, send.node);
  flow.answers = opposite.latest_type;
  if (std::exchange(flow.latest_hash, send.payload.hash()) == send.payload.hash()) return;
  if (dice_.under(++flow.rounds) >= kCertainTimes && continues_burst) return;
  for (const uint32_t place : opposite.flows) {
    if (flows_[place].answers == flow.type) due_.push_back(place);
  }
}

void Echoes::note_fact(const TraceEvent& report) {
  Receiver& receiver = receivers_[report.node.value];
  const uint64_t kind = report.fact.type->tag;
  if (dice_.under(++receiver.reports[kind]) >= kCertainTimes) return;
  for (const uint32_t place : receiver.flows) {
    if (below(draw(draw(key_, kind), flows_[place].type), 100) < kPercentOfFacts)
      due_.push_back(place);
  }
}

void Echoes::insert_due(World& world, const Note& note) {
  newest_.reset();
  for (const uint32_t place : std::exchange(due_, {})) {
    if (world.has_healed() || choices_.size() >= 2 * kMostEchoes) return;
    std::vector<Original>& kept = flows_[place].originals;
    const Time arrival =
        world.now() + nanoseconds(static_cast<int64_t>(dice_.between(1, kLongestLagNs)));
    std::erase_if(kept, [&](const Original& old) { return old.latest < arrival; });
    if (kept.empty()) continue;
    const auto chosen = kept.end() - static_cast<ptrdiff_t>(dice_.logarithmic(1, kept.size()));
    if (arrival < chosen->earliest || world.network().cuts().held(chosen->from, chosen->to))
      continue;
    insert(*chosen, arrival, world, note);
    kept.erase(chosen);
  }
}

void Echoes::insert(const Original& original, Time arrival, World& world, const Note& note) {
  world.change_message({MessageChange::Kind::repeat, original.from, original.to, original.number,
                        original.payload, original.channel, arrival});
  const auto choose = [&](LinkAspect aspect, uint64_t value) {
    const Site site{Stream::link, static_cast<uint8_t>(aspect), original.from.value,
                    original.to.value, original.number};
    choices_[site] = value;
    if (note) note(site, value);
  };
  choose(LinkAspect::duplicate, 1);
  choose(LinkAspect::duplicate_delay, static_cast<uint64_t>((arrival - original.earliest).ns));
}

}  // namespace ordain
