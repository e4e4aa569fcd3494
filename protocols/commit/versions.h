// What was written to each key, in order: by which transaction, and as of when. Sites keep it whose
// data moves: who gets a shard learns from it what has been done to it already, and must not be
// done again. And it can be read as of a moment that is over.
#pragma once

#include <algorithm>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "protocols/commit/placement.h"
#include "protocols/commit/transaction.h"
#include "sim/base/time.h"
#include "sim/core/state_shape.h"

namespace ordain::commit {

struct Version {
  Txn txn;
  LocalTime at;  // where transactions have timestamps
  int64_t value = 0;
  BOOST_DESCRIBE_CLASS(Version, (), (txn, at, value), (), ())
};

struct Versions {
  std::map<uint64_t, std::vector<Version>> by_key;
  BOOST_DESCRIBE_CLASS(Versions, (), (by_key), (), ())

  // The last value that a transaction writes to a key is what it leaves there.
  void add(uint64_t key, const Version& version) {
    std::vector<Version>& written = by_key[key];
    if (!written.empty() && written.back().txn == version.txn) written.pop_back();
    written.push_back(version);
  }
  uint64_t count(uint64_t key) const {
    const auto found = by_key.find(key);
    return found == by_key.end() ? 0 : found->second.size();
  }
  uint64_t count() const {
    uint64_t out = 0;
    for (const auto& [key, written] : by_key) out += written.size();
    return out;
  }
  std::optional<int64_t> read(uint64_t key, LocalTime at) const {
    const auto found = by_key.find(key);
    if (found == by_key.end()) return std::nullopt;
    const std::vector<Version>& written = found->second;
    const auto last = std::find_if(written.rbegin(), written.rend(),
                                   [&](const Version& version) { return version.at <= at; });
    return last == written.rend() ? std::nullopt : std::optional(last->value);
  }
  Versions of(const KeyRange& keys) const {
    Versions out;
    out.by_key.insert(by_key.lower_bound(keys.first), by_key.lower_bound(keys.end));
    return out;
  }
};

std::string display_summary(const Versions& versions);

inline std::string display_number(const Versions* /*owner*/, std::string_view field,
                                  uint64_t number) {
  return field == "by_key" ? "k" + std::to_string(number) : "";
}
inline std::string_view display_pattern(const Versions* /*owner*/, std::string_view field) {
  return field == "by_key" ? kKeyPattern : "";
}

}  // namespace ordain::commit
