// The runs of a swarm differ in their faults, but many of them have the same input and the same
// job. So each thread keeps what it has lately worked out from those.
#pragma once

#include <algorithm>
#include <cstddef>
#include <memory>
#include <utility>
#include <vector>

namespace ordain::mapreduce {

// Returns what make() returns, which must depend on nothing but the key. Each caller's lambda has a
// memory of its own.
template <class Key, class Make>
auto remembered(const Key& key, const Make& make) {
  constexpr size_t kKept = 16;  // twice the programs among which a bundled swarm chooses
  using Value = decltype(make());
  thread_local std::vector<std::pair<Key, std::shared_ptr<const Value>>> recent;  // oldest first
  const auto known = std::find_if(recent.begin(), recent.end(),
                                  [&](const auto& entry) { return entry.first == key; });
  if (known != recent.end()) {
    std::rotate(known, known + 1, recent.end());
  } else {
    recent.emplace_back(key, std::make_shared<const Value>(make()));
    if (recent.size() > kKept) recent.erase(recent.begin());
  }
  return recent.back().second;
}

}  // namespace ordain::mapreduce
