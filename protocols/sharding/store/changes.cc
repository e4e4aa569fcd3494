#include "protocols/sharding/store/changes.h"

#include <algorithm>

namespace ordain::sharded_store {
namespace {

// Halves the shard with the most keys. The last shard is unbounded, so it can always be split.
Change split_of_widest(const commit::Placement& now, uint64_t keys) {
  commit::KeyRange widest;
  for (size_t i = 0; i < now.shards.size(); ++i) {
    commit::KeyRange range = now.keys_of(i);
    if (i + 1 == now.shards.size()) range.end = std::max(keys, range.first + 2);
    if (range.end - range.first > widest.end - widest.first) widest = range;
  }
  return {ChangeKind::split, widest.first + (widest.end - widest.first) / 2, {}};
}

}  // namespace

std::optional<Configuration> next_configuration(const commit::Placement& now,
                                                const Change& change) {
  const size_t at = now.shard_of(change.key);
  const bool begins = now.shards[at].first == change.key;
  Configuration next{now, {}};
  ++next.placement.number;
  std::vector<commit::Shard>& shards = next.placement.shards;
  switch (change.kind) {
    case ChangeKind::move:
      if (shards[at].site == change.to) return std::nullopt;
      next.move = {now.keys_of(at), shards[at].site, change.to};
      shards[at].site = change.to;
      return next;
    case ChangeKind::split:
      if (begins) return std::nullopt;
      shards.insert(shards.begin() + static_cast<int64_t>(at) + 1, {change.key, shards[at].site});
      return next;
    case ChangeKind::merge:
      if (!begins || at == 0) return std::nullopt;
      if (shards[at - 1].site != shards[at].site)
        return next_configuration(now, {ChangeKind::move, change.key, shards[at - 1].site});
      shards.erase(shards.begin() + static_cast<int64_t>(at));
      return next;
    case ChangeKind::join:
    case ChangeKind::leave:
      break;
  }
  return std::nullopt;
}

Change next_step(const commit::Placement& now, const Change& change, const Config& config) {
  if (change.kind != ChangeKind::join && change.kind != ChangeKind::leave) return change;
  std::vector<uint64_t> own;  // the first key of each shard
  std::map<NodeId, std::vector<uint64_t>> others;
  for (const commit::Shard& shard : now.shards)
    (shard.site == change.to ? own : others[shard.site]).push_back(shard.first);
  for (NodeId group(kController.value + 1); others.empty() && group.value < config.sites;
       ++group.value) {
    if (group != change.to) others.try_emplace(group);
  }
  if (others.empty()) return change;
  const auto [fewest, most] = std::minmax_element(
      others.begin(), others.end(),
      [](const auto& a, const auto& b) { return a.second.size() < b.second.size(); });
  if (change.kind == ChangeKind::leave)
    return own.empty() ? change : Change{ChangeKind::move, own.back(), fewest->first};
  if (most->second.size() > own.size() + 1)
    return {ChangeKind::move, most->second.back(), change.to};
  return own.empty() ? split_of_widest(now, config.keys) : change;
}

}  // namespace ordain::sharded_store
