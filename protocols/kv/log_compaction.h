// When to compact a log in which each record replaces the earlier ones of its key. A server then
// appends the current record of each key again, and cuts off all before them. A crash keeps a
// prefix of the writes, so it leaves the old records, or all of the new ones.
#pragma once

#include <algorithm>
#include <bit>
#include <cstdint>

namespace ordain::kv {

// A shorter log takes little memory, and is not worth the writes.
inline constexpr uint64_t kLeastRecordsToCompact = 1024;
// So at most a quarter of all records are copies.
inline constexpr uint64_t kRecordsForEachCopy = 4;

// The interval is a power of two, so that it stays the same while the keys change a little.
constexpr bool is_compaction_due(uint64_t last_record, uint64_t keys) {
  return last_record %
             std::max(kLeastRecordsToCompact, std::bit_ceil(kRecordsForEachCopy * keys)) ==
         0;
}

}  // namespace ordain::kv
