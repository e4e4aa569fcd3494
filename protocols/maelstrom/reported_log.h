// A Raft server's log as its facts describe it.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <vector>

namespace ordain::maelstrom {

// Entry has a member `term`.
template <class Entry>
struct ReportedLog {
  uint64_t base = 0;  // the last index that a snapshot covers
  uint64_t base_term = 0;
  std::vector<Entry> entries{};

  uint64_t last_index() const { return base + entries.size(); }
  uint64_t last_term() const { return entries.empty() ? base_term : entries.back().term; }
  const Entry* find(uint64_t index) const {
    return index > base && index <= last_index() ? &entries[index - base - 1] : nullptr;
  }
  // A snapshot is trusted to cover the right entries.
  bool holds(uint64_t index, uint64_t term) const {
    const Entry* entry = find(index);
    return index <= base || (entry != nullptr && entry->term == term);
  }

  void truncate_from(uint64_t index) {
    if (index > base) entries.resize(std::min<uint64_t>(entries.size(), index - base - 1));
  }
  // Keeps the entries after the snapshot only if the log has the snapshot's last entry.
  void compact(uint64_t index, uint64_t term) {
    const bool keeps = index >= base && holds(index, term);
    entries.erase(entries.begin(),
                  keeps ? entries.begin() + static_cast<ptrdiff_t>(index - base) : entries.end());
    base = index;
    base_term = term;
  }
};

}  // namespace ordain::maelstrom
