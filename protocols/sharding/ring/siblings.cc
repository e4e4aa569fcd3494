#include "protocols/sharding/ring/siblings.h"

#include <algorithm>

namespace ordain::ring_store {

uint64_t Clock::of(Writer writer) const {
  const auto found = counts.find(writer);
  return found == counts.end() ? 0 : found->second;
}

bool Clock::within(const Clock& other) const {
  auto theirs = other.counts.begin();  // both maps are sorted
  const auto end = other.counts.end();
  for (const auto& [writer, count] : counts) {
    while (theirs != end && theirs->first < writer) ++theirs;
    if (count > (theirs != end && theirs->first == writer ? theirs->second : 0)) return false;
  }
  return true;
}

void Clock::merge(const Clock& other) {
  auto own = counts.begin();
  for (const auto& [writer, count] : other.counts) {
    while (own != counts.end() && own->first < writer) ++own;
    if (own == counts.end() || own->first != writer) own = counts.insert_at(own, {writer, 0});
    own->second = std::max(own->second, count);
  }
}

bool Siblings::add(const Version& version) {
  const auto replaces = [](const Version& later, const Version& earlier) {
    return earlier.clock.within(later.clock);
  };
  const auto place = [&] {
    return std::lower_bound(
        versions.begin(), versions.end(), version,
        [](const Version& one, const Version& other) { return one.value < other.value; });
  };
  // Most versions are known already, and then need no comparison with their siblings.
  if (const auto same = place(); same != versions.end() && replaces(*same, version)) return false;
  for (const Version& known : versions) {
    if (replaces(known, version)) return false;
  }
  std::erase_if(versions, [&](const Version& known) { return replaces(version, known); });
  versions.insert(place(), version);
  return true;
}

bool Siblings::merge(const Siblings& other) {
  bool news = false;
  for (const Version& version : other.versions) news = add(version) || news;
  return news;
}

}  // namespace ordain::ring_store
