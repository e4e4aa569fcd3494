#include "sim/core/page_sets.h"

#include <algorithm>

#include "sim/core/file_changes.h"

namespace ordain {

void OccupiedPages::add(uint64_t begin, uint64_t end) {
  if (begin >= end) return;
  begin = FileContents::round_down(begin);
  end = FileContents::round_up(end);
  for (auto next = ranges_.upper_bound(end); next != ranges_.begin() && (--next)->second >= begin;
       next = ranges_.erase(next)) {
    begin = std::min(begin, next->first);
    end = std::max(end, next->second);
  }
  ranges_[begin] = end;
}

void OccupiedPages::remove(uint64_t begin, uint64_t end) {
  begin = FileContents::round_up(begin);
  end = FileContents::round_down(end);
  if (begin >= end) return;
  add(begin, end);
  const auto around = ranges_.extract(std::prev(ranges_.upper_bound(begin)));
  add(around.key(), begin);
  add(end, around.mapped());
}

void OccupiedPages::apply(const FileChange& change, uint64_t size) {
  if (change.kind == FileChangeKind::write || change.kind == FileChangeKind::allocate) {
    add(change.offset, change.offset + change.size + change.data.size());
  } else if (change.kind == FileChangeKind::zero) {
    remove(change.offset, change.offset + change.size);
  } else if (change.kind == FileChangeKind::resize && change.size < size) {
    remove(change.size, last_end());
  }
}

uint64_t OccupiedPages::bytes_between(uint64_t begin, uint64_t end) const {
  if (begin >= end) return 0;
  uint64_t bytes = 0;
  for (auto next = ranges_.lower_bound(end); next != ranges_.begin() && (--next)->second > begin;)
    bytes += std::min(end, next->second) - std::max(begin, next->first);
  return bytes;
}

void StalePages::apply(const FileChange& change) {
  constexpr uint64_t kPage = FileContents::kPage;
  const auto file = files.find(change.inode);
  if (file == files.end()) return;
  std::map<uint64_t, Bytes>& pages = file->second;
  if (change.kind == FileChangeKind::resize) {
    pages.erase(pages.lower_bound(change.size / kPage), pages.end());
  } else if (change.kind == FileChangeKind::write || change.kind == FileChangeKind::zero ||
             change.kind == FileChangeKind::evict) {
    const uint64_t end = FileContents::round_up(change.offset + change.size + change.data.size());
    pages.erase(pages.lower_bound(change.offset / kPage), pages.lower_bound(end / kPage));
  }
  if (pages.empty()) files.erase(file);
}

}  // namespace ordain
