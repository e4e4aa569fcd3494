// Adds up counts that are kept by name.
#pragma once

namespace ordain {

// A campaign does this for each run, and nearly all names are known by then. Walking through both
// maps together then compares each name once.
template <class Map, class Weigh>
void add_counts(Map& sums, const Map& more, Weigh weigh) {
  auto at = sums.begin();
  for (const auto& [name, times] : more) {
    if (at == sums.end() || at->first != name) at = sums.try_emplace(at, name);
    (at++)->second += weigh(times);
  }
}

template <class Map>
void add_counts(Map& sums, const Map& more) {
  add_counts(sums, more, [](auto times) { return times; });
}

}  // namespace ordain
