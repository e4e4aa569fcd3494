#include "sim/program/page_cache.h"

#include <algorithm>
#include <array>
#include <limits>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "sim/base/rng.h"
#include "sim/base/time.h"

namespace ordain::hosting {
namespace {

// Linux's dirty_expire_centisecs and dirty_writeback_centisecs.
constexpr Duration kDirtyExpiry = seconds(30), kWritebackInterval = seconds(5);
constexpr uint64_t kMostDirtyBytes = uint64_t{64} << 20;

class TearDraws {
 public:
  explicit TearDraws(uint64_t seed) : key_(derive_key(seed, 0)) {}
  uint64_t next(uint64_t bound) { return below(draw(key_, count_++), bound); }

 private:
  uint64_t key_, count_ = 0;
};

// Brings parts of one file's writes to the disk. A sector that has missed one write gets no later
// one, and once an append is lost, the file grows no more.
class FileTearer {
 public:
  FileTearer(FileContents& file, TearDraws& draws) : file_(file), draws_(draws) {
    constexpr std::array<uint64_t, 4> kRates{8, 4, 1, 0};
    lost_in_eight_ = kRates[draws.next(kRates.size())];
  }

  // Chooses a boundary inside one of the writes, if there is one. Then either all parts after it
  // are lost, or only the part before it. A large block is often rewritten with few changes, and
  // only a boundary between those can tear it.
  void aim(const std::vector<const FileChange*>& writes, bool skips_unchanged) {
    FileContents copy = file_;
    FileTearer trial(copy, draws_);
    trial.lost_in_eight_ = 0;
    trial.skips_unchanged_ = skips_unchanged;
    for (const FileChange* change : writes) trial.write(change->offset, change->data);
    if (trial.boundaries_.empty()) return;
    const auto [before, after] = trial.boundaries_[draws_.next(trial.boundaries_.size())];
    const bool leaves_hole = draws_.next(3) == 0;
    first_lost_ = leaves_hole ? before : after;
    end_of_lost_ = leaves_hole ? before + 1 : UINT64_MAX;
    lost_in_eight_ = 0;
  }

  // Returns the number of bytes that are lost.
  uint64_t write(uint64_t offset, std::string_view data) {
    uint64_t lost = 0;
    for (std::optional<uint64_t> previous; !data.empty(); ++parts_) {
      const bool grows = offset + part_of(data, offset, kPage).size() > file_.size;
      const uint64_t unit = grows || file_.page(offset / kPage).empty() ? kPage : kSector;
      const std::string_view part = part_of(data, offset, unit);
      if (!skips_unchanged_ || grows || differs(offset, part)) {
        if (previous) boundaries_.emplace_back(*previous, parts_);
        previous = parts_;
      }
      const uint64_t first = offset / unit * unit / kSector, end = first + unit / kSector;
      const auto stale = stale_sectors_.lower_bound(first);
      if ((grows && !may_grow_) || (stale != stale_sectors_.end() && *stale < end) ||
          (first_lost_ <= parts_ && parts_ < end_of_lost_) || draws_.next(8) < lost_in_eight_) {
        for (uint64_t sector = first; sector < end; ++sector) stale_sectors_.insert(sector);
        may_grow_ = may_grow_ && !grows;
        lost += part.size();
      } else {
        file_.write(offset, part);
      }
      offset += part.size();
      data.remove_prefix(part.size());
    }
    return lost;
  }

 private:
  static constexpr uint64_t kSector = 512, kPage = FileContents::kPage;

  static std::string_view part_of(std::string_view data, uint64_t offset, uint64_t unit) {
    return data.substr(0, unit - offset % unit);
  }

  bool differs(uint64_t offset, std::string_view part) const {
    std::string_view old = file_.page(offset / kPage);
    old = old.substr(std::min<uint64_t>(offset % kPage, old.size()), part.size());
    return FileContents::without_trailing_zeros(old) != FileContents::without_trailing_zeros(part);
  }

  FileContents& file_;
  TearDraws& draws_;
  uint64_t lost_in_eight_ = 0;
  uint64_t parts_ = 0, first_lost_ = 0, end_of_lost_ = 0;  // parts are numbered across writes
  std::vector<std::pair<uint64_t, uint64_t>> boundaries_;  // each between two parts of one write
  std::set<uint64_t> stale_sectors_;
  bool may_grow_ = true, skips_unchanged_ = false;
};

}  // namespace

void PageCache::apply(const FileChangeRecord& record) {
  if (is_clean()) next_writeback_ = record.at + kDirtyExpiry.ns;
  if (is_writeback_due(record.at)) {
    flush_before(first_since(record.at - kDirtyExpiry.ns + 1));
    next_writeback_ = record.at + kWritebackInterval.ns;
  }
  for (const FileChange& change : record.changes) {
    const bool fails = change.kind == FileChangeKind::failed_sync;
    const bool sizes = change.kind == FileChangeKind::resize ||
                       change.kind == FileChangeKind::zero ||
                       change.kind == FileChangeKind::allocate;
    if (change.kind == FileChangeKind::write || (rules_ == FileSystem::only_synced && sizes)) {
      dirty_[change.inode].push_back({next_++, record.at, change});
      dirty_bytes_ += change.data.size();
    } else if (change.kind == FileChangeKind::sync || fails) {
      commit_before(next_ - change.size);
      write_back(change.inode, next_ - change.size, fails);
    } else if (change.kind == FileChangeKind::uncached) {
      unwritten_.write(change.inode, 0, UINT64_MAX, disk_);
    } else if (change.kind == FileChangeKind::evict) {
      unwritten_.evict(change, disk_);
    } else if (change.kind == FileChangeKind::sync_all) {
      flush_before(next_ - change.size);
    } else {
      journal_.push_back({next_++, record.at, change});
    }
    if (dirty_bytes_ > kMostDirtyBytes) sync_all();
  }
}

bool PageCache::is_writeback_due(int64_t now) const {
  return rules_ != FileSystem::only_synced && !is_clean() && now >= next_writeback_;
}

void PageCache::check_invariants() const {
  const auto is_in_order = [&](const std::deque<Entry>& entries) {
    const auto is_misplaced = [](const Entry& a, const Entry& b) { return a.number >= b.number; };
    return entries.back().number < next_ &&
           std::adjacent_find(entries.begin(), entries.end(), is_misplaced) == entries.end();
  };
  MACHINE_ASSERT(journal_.empty() || is_in_order(journal_));
  uint64_t bytes = 0;
  for (const auto& [inode, writes] : dirty_) {
    MACHINE_ASSERT(!writes.empty() && is_in_order(writes));
    for (const Entry& entry : writes) bytes += entry.change.data.size();
  }
  MACHINE_ASSERT(bytes == dirty_bytes_);
}

// A program sees the cache only through this image, and the check costs less than the copy.
FileImage PageCache::visible() const {
  check_invariants();
  PageCache synced = *this;
  synced.sync_all();
  MACHINE_ASSERT(synced.is_clean() && synced.dirty_bytes_ == 0);
  synced.unwritten_.overlay(synced.disk_);
  return std::move(synced.disk_);
}

StalePages PageCache::take_stale_pages(UnwrittenPages::Which which) {
  StalePages out = unwritten_.take_stale(which, disk_);
  if (out.files.empty()) return out;
  for (const Entry& entry : journal_) out.apply(entry.change);
  for (const auto& [inode, writes] : dirty_) {
    for (const Entry& entry : writes) out.apply(entry.change);
  }
  return out;
}

// A page that is dirty again may be on its way to the disk, so it keeps its older data.
std::vector<std::string> PageCache::drop_unwritten() {
  for (const auto& [inode, writes] : dirty_) {
    for (const auto& [number, at, change] : writes) {
      unwritten_.write(inode, change.offset, change.offset + change.data.size(), disk_);
    }
  }
  std::vector<std::string> paths;
  for (const auto& [path, inode] : disk_.names) {
    if (unwritten_.has(inode)) paths.push_back(path);
  }
  unwritten_ = {};
  return paths;
}

PageCache::Loss PageCache::drop_unsynced() {
  Loss loss{journal_.size()};
  for (const auto& [inode, writes] : dirty_) {
    for (const Entry& entry : writes) loss.bytes[inode] += entry.change.data.size();
  }
  journal_.clear();
  dirty_.clear();
  dirty_bytes_ = 0;
  return loss;
}

// Nothing survives of the changes after the journal's last commit, because they may depend on it.
PageCache::Loss PageCache::tear_unsynced(uint64_t seed, Tears tears) {
  TearDraws draws(seed);
  const uint64_t first = first_since(std::numeric_limits<int64_t>::min());
  const uint64_t end = draws.next(2) == 0 ? next_ : first + draws.next(next_ - first + 1);
  commit_before(end);
  std::map<uint64_t, uint64_t> torn;
  for (auto& [inode, writes] : dirty_) {
    const auto on_disk = disk_.inodes.find(inode);
    if (on_disk == disk_.inodes.end()) continue;
    FileContents& file = on_disk->second.contents;
    FileTearer tearer(file, draws);
    const uint64_t written_back = draws.next(2) == 0 ? 0 : draws.next(writes.size());
    std::vector<const FileChange*> in_flight;
    size_t count = 0;
    for (; count < writes.size() && writes[count].number < end; ++count) {
      const FileChange& change = writes[count].change;
      count < written_back ? file.apply(change) : in_flight.push_back(&change);
    }
    if (tears != Tears::independent && draws.next(4) != 0)
      tearer.aim(in_flight, tears == Tears::aimed);
    for (const FileChange* change : in_flight) {
      if (const uint64_t lost = tearer.write(change->offset, change->data)) torn[inode] += lost;
    }
    for (size_t i = 0; i < count; ++i) {
      const FileChange& change = writes[i].change;
      on_disk->second.occupied.add(change.offset,
                                   std::min(change.offset + change.data.size(), file.size));
    }
    writes.erase(writes.begin(), writes.begin() + static_cast<int64_t>(count));
  }
  Loss loss = drop_unsynced();
  for (const auto& [inode, bytes] : torn) loss.bytes[inode] += bytes;
  return loss;
}

void PageCache::flip_bit(uint64_t random) {
  TearDraws draws(random);
  uint64_t pages = 0;
  for (const auto& [number, inode] : disk_.inodes) pages += inode.contents.pages.size();
  uint64_t left = draws.next(pages);
  for (auto& [number, inode] : disk_.inodes) {
    for (const auto& [index, page] : inode.contents.pages) {
      if (left-- > 0) continue;
      const uint64_t at = draws.next(page.size());
      const auto flipped = static_cast<char>(page.view()[at] ^ (1 << draws.next(8)));
      return inode.contents.write(index * FileContents::kPage + at, {&flipped, 1});
    }
  }
}

// Returns the number of the first unsynced change at or after the time, or that of the next change.
uint64_t PageCache::first_since(int64_t time) const {
  const auto first_in = [&](const std::deque<Entry>& entries) {
    const auto found = std::find_if(entries.begin(), entries.end(),
                                    [&](const Entry& entry) { return entry.at >= time; });
    return found == entries.end() ? next_ : found->number;
  };
  uint64_t first = first_in(journal_);
  for (const auto& [inode, writes] : dirty_) first = std::min(first, first_in(writes));
  return first;
}

void PageCache::commit_before(uint64_t end) {
  using Kind = FileChangeKind;
  const bool forgives = rules_ == FileSystem::ext4;
  std::set<uint64_t> due;  // files that were emptied or have lost a name
  for (; !journal_.empty() && journal_.front().number < end; journal_.pop_front()) {
    const auto& [number, at, change] = journal_.front();
    const bool is_rename = change.kind == Kind::rename;
    const auto name = disk_.names.find(is_rename ? change.data : change.path);
    const uint64_t displaced = name == disk_.names.end() ? 0 : name->second;
    const bool replaces = is_rename && displaced != 0 && forgives;
    if (change.kind == Kind::resize || change.kind == Kind::zero || replaces) {
      write_back(change.inode, number);
    }
    unwritten_.apply(change, disk_);
    if (forgives && change.kind == Kind::resize && change.size == 0) due.insert(change.inode);
    if (displaced != 0 && !disk_.inodes.contains(displaced)) due.insert(displaced);
  }
  for (const uint64_t inode : due) write_back(inode, end);
}

// Requires that the journal is committed as far.
void PageCache::write_back(uint64_t inode, uint64_t end, bool fails) {
  const auto found = dirty_.find(inode);
  if (found == dirty_.end()) return;
  std::deque<Entry>& writes = found->second;
  for (; !writes.empty() && writes.front().number < end; writes.pop_front()) {
    const FileChange& change = writes.front().change;
    fails&& change.kind == FileChangeKind::write ? unwritten_.add(change, disk_)
                                                 : unwritten_.apply(change, disk_);
    MACHINE_ASSERT(change.data.size() <= dirty_bytes_);
    dirty_bytes_ -= change.data.size();
  }
  if (writes.empty()) dirty_.erase(found);
}

void PageCache::flush_before(uint64_t end) {
  commit_before(end);
  for (auto next = dirty_.begin(); next != dirty_.end();) write_back((next++)->first, end);
}

}  // namespace ordain::hosting
