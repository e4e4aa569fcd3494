// A node's file system: what is on its disk, and the changes that a power loss can still undo.
//
// The model is ext4 with data=ordered. Where it simplifies, it keeps more, so a program that is
// correct on Linux never meets a state that Linux cannot produce.
//
// - Changes of names, modes and sizes go through one journal, of which a prefix survives. A sync of
//   any file or directory commits all of it.
// - Written data is durable after a sync of its file, or after 30 to 35 seconds.
// - Of unsynced appends, a prefix survives, which ends with a write or a page. Of other writes, any
//   sectors survive, each as of some moment; in a hole, whole pages do.
// - A file's data reaches the disk before a later change of its size, and before a rename that
//   replaces another file. The data of a file that was truncated to zero goes with the next commit.
//   The last two rules do not hold with FileSystem::noauto_da_alloc, as with that option of ext4.
// - A failed sync commits the journal, but leaves the file's data in unwritten_pages.h. If the
//   program then drops or bypasses the cache, the runner evicts those pages.
//
// With FileSystem::only_synced, a file's data and size reach the disk only through a sync of that
// file, and a power loss drops everything else.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "sim/core/file_changes.h"
#include "sim/core/machine_assert.h"
#include "sim/program/host_settings.h"
#include "sim/program/unwritten_pages.h"

namespace ordain::hosting {

class PageCache {
 public:
  struct Loss {
    uint64_t metadata = 0;                 // changes of names, modes and sizes
    std::map<uint64_t, uint64_t> bytes{};  // by inode
  };

  PageCache() = default;
  explicit PageCache(FileSystem rules, FileImage disk = {})
      : rules_(rules), disk_(std::move(disk)) {}

  void apply(const FileChangeRecord& record);
  // Returns whether a record of this time would write old changes back, even an empty record.
  bool is_writeback_due(int64_t now) const;
  void sync_all() { flush_before(next_); }

  uint64_t changes() const { return next_; }  // so far, without syncs
  bool is_clean() const { return journal_.empty() && dirty_.empty(); }
  const FileImage& on_disk() const { return disk_; }
  FileImage visible() const;  // with the unsynced changes

  bool has_unwritten_pages() const { return !unwritten_.empty(); }
  StalePages take_stale_pages(UnwrittenPages::Which which);  // without those that are dirty again
  // Forgets the data of failed syncs, before the two functions below. Returns the files' paths.
  std::vector<std::string> drop_unwritten();
  // Changes the disk and the cache alike. Requires is_clean().
  void overwrite(const FileChange& change) {
    MACHINE_ASSERT(is_clean());
    unwritten_.apply(change, disk_);
  }

  // Forgets all unsynced changes.
  Loss drop_unsynced();
  // Brings some unsynced changes to the disk, as chosen by `seed`, and forgets the others.
  // Requires FileSystem::ext4. Independent losses of sectors seldom leave just the start of a
  // write, so `aimed` usually cuts one write of each file, between two sectors that it changes.
  // Repros of older engines need a cut `at_any_sector`, or only `independent` losses.
  enum class Tears : uint8_t { aimed, independent, at_any_sector };
  Loss tear_unsynced(uint64_t seed, Tears tears = Tears::aimed);
  // Flips one bit on the disk, unless the files have no data.
  void flip_bit(uint64_t random);

 private:
  struct Entry {
    uint64_t number = 0;  // orders all entries
    int64_t at = 0;
    FileChange change;
  };

  void check_invariants() const;
  uint64_t first_since(int64_t time) const;
  void commit_before(uint64_t end);
  void write_back(uint64_t inode, uint64_t end, bool fails = false);
  void flush_before(uint64_t end);

  FileSystem rules_ = FileSystem::ext4;
  FileImage disk_;
  std::deque<Entry> journal_;
  std::map<uint64_t, std::deque<Entry>> dirty_;  // the writes to each inode; no list is empty
  uint64_t next_ = 0;
  uint64_t dirty_bytes_ = 0;
  int64_t next_writeback_ = 0;
  UnwrittenPages unwritten_;
};

}  // namespace ordain::hosting
