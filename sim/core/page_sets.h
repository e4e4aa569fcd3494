// Sets of a file's pages, which the runner and the node's page cache both keep up to date.
#pragma once

#include <cstdint>
#include <map>

#include "sim/base/bytes.h"

namespace ordain {

struct FileChange;

// The pages of a file that take space on the disk, even if they hold only zeros.
class OccupiedPages {
 public:
  // Adds the pages that overlap these bytes.
  void add(uint64_t begin, uint64_t end);
  // `size` is the file's size before the change.
  void apply(const FileChange& change, uint64_t size);

  uint64_t bytes_between(uint64_t begin, uint64_t end) const;
  uint64_t last_end() const { return ranges_.empty() ? 0 : ranges_.rbegin()->second; }

  friend bool operator==(const OccupiedPages&, const OccupiedPages&) = default;

 private:
  void remove(uint64_t begin, uint64_t end);  // the pages that lie wholly within these bytes

  std::map<uint64_t, uint64_t> ranges_;  // the end of each by its first byte; no two touch
};

// What the disk holds in place of the cached pages whose sync has failed.
struct StalePages {
  // Removes the pages that the change makes dirty again.
  void apply(const FileChange& change);

  std::map<uint64_t, std::map<uint64_t, Bytes>> files{};  // by inode and index; no trailing zeros
  friend bool operator==(const StalePages&, const StalePages&) = default;
};

}  // namespace ordain
