#include "protocols/sharding/store/truth.h"

#include <algorithm>
#include <set>

namespace ordain::sharded_store {

KeyOwners::KeyOwners(commit::Placement first, uint32_t sites, Statements& initial)
    : first_(std::move(first)), stated_(sites) {
  for (NodeId group(0); group.value < sites; ++group.value) ledger_.views[group] = {};
  update(initial);
}

void KeyOwners::operator()(const FactEvent& event, Statements& now) {
  const Fact& fact = event.fact;
  if (fact.is<ConfigurationSettled>()) {  // a crash may have suppressed the report of the arrival
    for (auto& [group, view] : ledger_.views)
      view.has_shard |= view.taken.number == fact.as<ConfigurationSettled>().number;
  } else if (fact.is<ConfigurationMade>() || fact.is<ConfigurationTakenUp>() ||
             fact.is<ShardArrived>()) {
    Report unused;
    ledger_.on_fact(event, unused);
  } else {
    return;
  }
  update(now);
}

std::vector<OwnedKeys> KeyOwners::ranges_of(NodeId group) const {
  std::set<uint64_t> bounds{commit::kFirstPinnedKey};
  for (const commit::Shard& shard : first_.shards) bounds.insert(shard.first);
  for (const auto& [number, move] : ledger_.configurations)
    bounds.insert({move.first, std::min(move.end, commit::kFirstPinnedKey)});
  std::vector<OwnedKeys> out;
  for (auto bound = bounds.begin(); *bound < commit::kFirstPinnedKey;) {
    const uint64_t key = *bound++;
    const bool has_moved = std::any_of(
        ledger_.configurations.begin(), ledger_.configurations.end(),
        [&](const auto& made) { return made.second.first <= key && key < made.second.end; });
    if (has_moved ? !ledger_.serves(group, key) : first_.site_of(key) != group) continue;
    if (out.empty() || out.back().end != key) out.push_back({key, key});
    out.back().end = *bound;
  }
  return out;
}

void KeyOwners::update(Statements& now) {
  for (NodeId group(0); group.value < stated_.size(); ++group.value) {
    const std::vector<OwnedKeys> ranges = ranges_of(group);
    for (const OwnedKeys& old : std::exchange(stated_[group.value], ranges)) {
      if (std::find(ranges.begin(), ranges.end(), old) == ranges.end()) now.remove(old, group);
    }
    for (const OwnedKeys& range : ranges) now.add(range, group);
  }
}

}  // namespace ordain::sharded_store
