// Replicas find and repair their differences in the background, by hash trees over the ranges that
// two servers share: DeCandia et al., 4.7.
//
// One sends the roots. Whoever finds a difference answers with the two nodes below, and so on,
// until it has no more than one key there: that it sends, and is sent what the other has. No step
// needs to remember the one before, so messages may be lost or come twice.
#include <algorithm>

#include "protocols/sharding/ring/server.h"

namespace ordain::ring_store {

// The members take turns.
void Server::compare(Ctx& ctx) {
  const Config& config = ctx.config();
  ctx.set_timer(Timer::anti_entropy, config.anti_entropy);
  if (!ring.members.has(self) || ring.members.count() == 1) return;
  do {
    compared = NodeId((compared.value + 1) % config.servers);
  } while (compared == self || !ring.members.has(compared));
  Compare roots{ring.number, {}};
  const std::vector<Range> ranges = topology.shared(self, compared);
  roots.summaries.reserve(ranges.size());
  for (const Range& range : ranges) roots.summaries.push_back(summary_of(store, range, config));
  if (!roots.summaries.empty()) ctx.send(compared, std::move(roots));
}

void Server::handle(const Compare& theirs, NodeId from, Ctx& ctx) {
  const Config& config = ctx.config();
  if (theirs.ring != ring.number) return;
  Compare below{ring.number, {}};
  Exchange here{ring.number, {}, {}};
  for (const Summary& their : theirs.summaries) {
    const Range range = their.range;
    if (summary_of(store, range, config).hash == their.hash) continue;
    const auto [begin, end] = within(store, range);
    if (begin == end || std::next(begin) == end) {
      here.ranges.push_back(range);
      if (begin != end) here.entries.push_back({begin->second.key, begin->second.siblings});
      continue;
    }
    const auto [left, right] = halves(range);
    below.summaries.push_back(summary_of(store, left, config));
    below.summaries.push_back(summary_of(store, right, config));
  }
  if (!below.summaries.empty()) ctx.send(from, std::move(below));
  if (!here.ranges.empty()) ctx.send(from, std::move(here));
}

void Server::handle(const Exchange& theirs, NodeId from, Ctx& ctx) {
  if (theirs.ring != ring.number) return;
  const size_t news = keep_all(theirs.entries, ctx);
  Transfer back{ring.number, false, {}};
  for (const Range& range : theirs.ranges) {
    const auto [begin, end] = within(store, range);
    for (auto at = begin; at != end; ++at) {
      const Kept& kept = at->second;
      const bool known =
          std::any_of(theirs.entries.begin(), theirs.entries.end(), [&](const Entry& entry) {
            return entry.key == kept.key && entry.siblings == kept.siblings;
          });
      if (!known) back.entries.push_back({kept.key, kept.siblings});
    }
  }
  if (news + back.entries.size() > 0) ctx.fact(Synchronised{from, news + back.entries.size()});
  if (!back.entries.empty()) ctx.send(from, std::move(back));
}

}  // namespace ordain::ring_store
