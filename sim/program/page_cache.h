// A node's file system: what is on its disk, and the pending changes that a power loss can undo.
//
// - Changes of names, modes, sizes and times go through one journal, of which a prefix survives.
//   Other programs share a real journal, so that prefix can end anywhere.
// - Pages are written back in any order. An overwrite does not depend on the journal. A write that
//   needs a new block or a larger size counts only if the journal is committed as far.
// - A sync forces the pages in its range, and the journal up to the last change that they need.
//   fsync also needs the last change of the file's names, mode and time. Linux usually commits the
//   later changes too, so only tear_unsynced() can lose those.
// - Everything is durable after 30 to 35 seconds.
// - A failed sync commits the journal, but leaves the file's data in unwritten_pages.h. If the
//   program then drops or bypasses the cache, the runner evicts those pages.
//
// file_systems.h has the further orders of each file system.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "sim/base/quirks/program_host.h"
#include "sim/core/file_changes.h"
#include "sim/core/machine_assert.h"
#include "sim/program/file_systems.h"
#include "sim/program/host_settings.h"
#include "sim/program/unwritten_pages.h"

namespace ordain::hosting {

class PageCache {
 public:
  struct Loss {
    uint64_t metadata = 0;                 // changes of names, modes and sizes
    std::map<uint64_t, uint64_t> bytes{};  // by inode
    std::vector<FileChange> renames{};     // these are among the `metadata`
  };

  PageCache() = default;
  explicit PageCache(const HostSettings& settings, FileImage disk = {});

  void apply(const FileChangeRecord& record);
  // Returns whether a record of this time would write old changes back, even an empty record.
  bool is_writeback_due(int64_t now) const;
  void sync_all() { flush_before(next_); }

  FileSystem file_system() const { return file_system_; }
  uint64_t changes() const { return next_; }  // so far, without syncs
  bool is_clean() const { return journal_.empty() && dirty_.empty(); }
  bool has_more_than_times() const;  // among the pending changes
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

  // Leaves what an otherwise idle machine usually has on its disk, and forgets the other changes.
  Loss drop_unsynced();
  // Leaves any state that the rules allow, as chosen by `seed`. Requires DiskOrders::writes_back.
  Loss tear_unsynced(uint64_t seed);
  // Flips one bit on the disk, unless the files have no data.
  void flip_bit(uint64_t random);

 private:
  struct Entry {
    uint64_t number = 0;  // orders all entries; the parts of one change share it
    int64_t at = 0;
    FileChange change;
  };
  // The numbers before which a sync of one inode must commit the journal.
  struct Needs {
    uint64_t fsync = 0, fdatasync = 0;
  };

  DiskOrders orders() const { return orders_of(file_system_); }
  bool is_released_model() const { return rules_.has(quirk::syncs_commit_everything); }
  Duration commit_age() const;
  void check_invariants() const;
  uint64_t first_since(int64_t time) const;

  void add(const FileChange& change, int64_t at);
  void add_data(Entry entry);
  void add_to_journal(Entry entry);
  void sync(const FileChange& call);
  void expire(int64_t now);
  void commit_before(uint64_t end);
  void commit(const Entry& entry);
  void grow_without_data(uint64_t inode, uint64_t end);
  // Removes the bytes from `from` to `to` from a file's changes before `end`, and returns them.
  std::vector<Entry> take_data(uint64_t inode, uint64_t end, uint64_t from = 0,
                               uint64_t to = UINT64_MAX);
  void write_back(const std::vector<Entry>& data, bool fails = false);
  void finish_started_writes(int64_t until = INT64_MAX);
  void flush_before(uint64_t end);
  Loss forget_pending();

  // released_page_cache.cc
  void commit_as_released(uint64_t end);
  Loss tear_as_released(uint64_t seed);

  FileSystem file_system_ = FileSystem::ext4;
  TearUnit tear_unit_ = TearUnit::sector;
  EngineRules rules_;
  FileImage disk_;
  FileImage names_;  // as the program sees them, without contents
  std::deque<Entry> journal_;
  std::map<uint64_t, std::deque<Entry>> dirty_;  // the writes to each inode; no list is empty
  std::map<uint64_t, Needs> needs_;
  std::deque<Entry> started_;  // committed renames whose file's data is on its way to the disk
  uint64_t next_ = 0;
  uint64_t committed_ = 0, usually_committed_ = 0;  // the journal before these numbers
  uint64_t dirty_bytes_ = 0;
  int64_t next_writeback_ = 0;
  UnwrittenPages unwritten_;
};

}  // namespace ordain::hosting
