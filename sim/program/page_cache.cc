#include "sim/program/page_cache.h"

#include <algorithm>
#include <iterator>
#include <tuple>

#include "sim/program/tear_draws.h"

namespace ordain::hosting {
namespace {

// Linux's dirty_expire_centisecs and dirty_writeback_centisecs.
constexpr Duration kDirtyExpiry = seconds(30), kWritebackInterval = seconds(5);
constexpr uint64_t kMostDirtyBytes = uint64_t{64} << 20;

uint64_t end_of_write(const FileChange& write) { return write.offset + write.data.size(); }

// Returns 0 if the path names nothing.
uint64_t inode_named(const FileImage& image, const std::string& path) {
  const auto name = image.names.find(path);
  return name == image.names.end() ? 0 : name->second;
}

uint64_t folder_above(const FileImage& image, const std::string& path) {
  const size_t slash = path.rfind('/');
  return slash == path.npos ? FileImage::kRoot : inode_named(image, path.substr(0, slash));
}

// Returns whether the change needs neither a new block nor a new size.
bool is_overwrite(const FileChange& change, const FileImage& disk) {
  const auto file = disk.inodes.find(change.inode);
  if (change.kind != FileChangeKind::write || file == disk.inodes.end()) return false;
  const uint64_t end = end_of_write(change);
  return end <= file->second.contents.size &&
         file->second.written.bytes_between(change.offset, end) == change.data.size();
}

}  // namespace

PageCache::PageCache(const HostSettings& settings, FileImage disk)
    : file_system_(settings.file_system),
      tear_unit_(settings.tear_unit),
      rules_(settings.rules),
      disk_(std::move(disk)) {
  if (is_released_model() && file_system_ == FileSystem::ext4_or_xfs)
    file_system_ = FileSystem::ext4;
  forget_pending();
}

void PageCache::apply(const FileChangeRecord& record) {
  if (is_clean()) next_writeback_ = record.at + commit_age().ns;
  if (is_writeback_due(record.at)) expire(record.at);
  for (const FileChange& change : record.changes) {
    if (change.kind == FileChangeKind::sync_all) {
      flush_before(next_ - change.size);
    } else if (change.is_sync()) {
      sync(change);
    } else if (change.kind == FileChangeKind::uncached) {
      unwritten_.write(change.inode, 0, UINT64_MAX, disk_);
    } else if (change.kind == FileChangeKind::adopt) {
      disk_.apply(change);
      names_.apply({FileChangeKind::create, change.mode, change.inode, 0, 0, change.path});
    } else if (change.kind == FileChangeKind::evict) {
      unwritten_.evict(change, disk_);
    } else if (change.kind == FileChangeKind::mount) {
      file_system_ = static_cast<FileSystem>(change.mode);
    } else {
      add(change, record.at);
    }
    if (dirty_bytes_ > kMostDirtyBytes) sync_all();
  }
}

void PageCache::add(const FileChange& change, int64_t at) {
  using Kind = FileChangeKind;
  const uint64_t number = next_++, inode = change.inode;
  const bool sizes =
      change.kind == Kind::resize || change.kind == Kind::zero || change.kind == Kind::allocate;
  if (change.kind == Kind::write || (sizes && !orders().writes_back)) {
    add_data({number, at, change});
    if (is_released_model()) return;
    // The journal gets the new time, and the place of the write for its effect on the size.
    FileChange touch{Kind::touch, 0, inode, change.offset, change.data.size()};
    touch.time = change.time;
    return add_to_journal({number, at, std::move(touch)});
  }
  if (is_released_model()) return journal_.push_back({number, at, change});
  add_to_journal({number, at, change});
  if (change.kind != Kind::zero) return;
  // The journal frees only whole blocks. The zeros in the others are written like any data.
  const uint64_t end = change.offset + change.size;
  const uint64_t first = std::min(FileContents::round_up(change.offset), end);
  const uint64_t last = std::max(FileContents::round_down(end), first);
  journal_.back().change.offset = first;
  journal_.back().change.size = last - first;
  for (const auto& [from, to] : {std::pair(change.offset, first), std::pair(last, end)}) {
    if (from < to)
      add_data({number, at, {.inode = inode, .offset = from, .data = std::string(to - from, 0)}});
  }
}

void PageCache::add_data(Entry entry) {
  entry.change.time = 0;
  dirty_bytes_ += entry.change.data.size();
  dirty_[entry.change.inode].push_back(std::move(entry));
}

void PageCache::add_to_journal(Entry entry) {
  using Kind = FileChangeKind;
  const FileChange& change = entry.change;
  const auto affects = [&](uint64_t inode, bool is_needed_by_data) {
    needs_[inode].fsync = entry.number + 1;
    if (is_needed_by_data) needs_[inode].fdatasync = entry.number + 1;
  };
  const auto affects_name = [&](const std::string& path) {
    affects(folder_above(names_, path), true);
    affects(inode_named(names_, path), orders().fdatasync_covers_names);
  };
  if (!change.path.empty()) {
    affects_name(change.path);
    if (change.kind == Kind::rename || change.kind == Kind::exchange) affects_name(change.data);
    names_.apply(change);
  }
  const bool is_name_or_mode = change.kind == Kind::chmod || change.kind == Kind::link ||
                               change.kind == Kind::rename || change.kind == Kind::exchange;
  affects(change.inode,
          is_name_or_mode ? orders().fdatasync_covers_names : change.kind != Kind::touch);
  journal_.push_back(std::move(entry));
}

void PageCache::sync(const FileChange& call) {
  constexpr uint32_t kTypeBits = 0170000, kRegularFile = 0100000;
  const uint64_t covered = next_ - call.size;
  const bool fails = call.kind == FileChangeKind::failed_sync;
  if (is_released_model()) {
    commit_before(covered);
    return write_back(take_data(call.inode, covered), fails);
  }
  const auto require = [&](uint64_t end) {
    if (end <= committed_) return;
    usually_committed_ = std::max(usually_committed_, covered);
    commit_before(orders().writes_back ? std::min(end, covered) : covered);
  };
  // The cache does not know /tmp and the files without a name, whose syncs commit everything.
  const auto known = names_.inodes.find(call.inode);
  const bool is_known = known != names_.inodes.end();
  const bool is_file = is_known && (known->second.mode & kTypeBits) == kRegularFile;
  if (!is_file &&
      (orders().folder_sync_covers_all || (!is_known && call.inode != FileImage::kRoot)))
    require(covered);
  const Needs needs = needs_[call.inode];
  require(is_file && call.mode == FileChange::kDataOnly ? needs.fdatasync : needs.fsync);

  uint64_t from = FileContents::round_down(call.offset);
  uint64_t to = call.end == UINT64_MAX ? call.end : FileContents::round_up(call.end);
  if (const auto file = dirty_.find(call.inode); file != dirty_.end() && !orders().writes_back) {
    const auto sizes = [](const Entry& each) { return each.change.kind != FileChangeKind::write; };
    if (std::any_of(file->second.begin(), file->second.end(), sizes))
      std::tie(from, to) = std::pair(uint64_t{0}, UINT64_MAX);
  }
  const std::vector<Entry> data = take_data(call.inode, covered, from, to);
  const auto last_allocation = std::find_if(data.rbegin(), data.rend(), [&](const Entry& entry) {
    return !is_overwrite(entry.change, disk_);
  });
  if (last_allocation != data.rend()) {
    usually_committed_ = std::max(usually_committed_, covered);
    require(last_allocation->number + 1);
  }
  write_back(data, fails);
}

Duration PageCache::commit_age() const {
  return is_released_model() ? kDirtyExpiry : orders().commit_age;
}

bool PageCache::is_writeback_due(int64_t now) const {
  return orders().writes_back && !is_clean() && now >= next_writeback_;
}

void PageCache::expire(int64_t now) {
  commit_before(first_since(now - commit_age().ns + 1));
  finish_started_writes(now - commit_age().ns);
  flush_before(first_since(now - kDirtyExpiry.ns + 1));
  next_writeback_ = now + kWritebackInterval.ns;
  std::erase_if(needs_, [&](const auto& entry) { return entry.second.fsync <= committed_; });
}

void PageCache::commit_before(uint64_t end) {
  if (is_released_model()) return commit_as_released(end);
  for (; !journal_.empty() && journal_.front().number < end; journal_.pop_front())
    commit(journal_.front());
  committed_ = std::max(committed_, end);
}

void PageCache::commit(const Entry& entry) {
  using Kind = FileChangeKind;
  const auto& [number, at, change] = entry;
  const uint64_t displaced =
      inode_named(disk_, change.kind == Kind::rename ? change.data : change.path);
  const bool may_leave_zeros = orders().size_precedes_data && tear_unit_ != TearUnit::write;
  if (const auto found = disk_.inodes.find(change.inode); found != disk_.inodes.end()) {
    uint64_t& size = found->second.contents.size;
    const uint64_t block_end = FileContents::round_up(size);
    if (change.kind == Kind::touch && may_leave_zeros && change.offset < block_end &&
        found->second.written.bytes_between(size, block_end) > 0) {
      size = std::clamp(change.offset + change.size, size, block_end);
    } else if (change.kind == Kind::resize) {
      if (orders().resize_follows_appends && change.size > size)
        write_back(take_data(change.inode, number, FileContents::round_down(size), change.size));
      grow_without_data(change.inode, number);
      take_data(change.inode, number, change.size);
    } else if (change.kind == Kind::zero) {
      grow_without_data(change.inode, number);
      take_data(change.inode, number, change.offset, change.offset + change.size);
    } else if (change.kind == Kind::rename && displaced != 0 && orders().replacing_starts_write) {
      grow_without_data(change.inode, number);
      started_.push_back(entry);
    }
  }
  unwritten_.apply(change, disk_);
  if (displaced != 0 && !disk_.inodes.contains(displaced)) take_data(displaced, next_);
}

// Gives the file on the disk the size that its writes before `end` lead to.
void PageCache::grow_without_data(uint64_t inode, uint64_t end) {
  const auto file = dirty_.find(inode);
  if (file == dirty_.end()) return;
  uint64_t& size = disk_.inodes.at(inode).contents.size;
  for (auto each = file->second.begin(); each != file->second.end() && each->number < end; ++each)
    size = std::max(size, end_of_write(each->change));
}

std::vector<PageCache::Entry> PageCache::take_data(uint64_t inode, uint64_t end, uint64_t from,
                                                   uint64_t to) {
  const auto file = dirty_.find(inode);
  if (file == dirty_.end() || from >= to) return {};
  std::deque<Entry>& pending = file->second;
  std::vector<Entry> taken, left;
  for (; !pending.empty() && pending.front().number < end; pending.pop_front()) {
    Entry& entry = pending.front();
    const uint64_t first = entry.change.offset, last = end_of_write(entry.change);
    const auto part = [&](uint64_t begin, uint64_t stop) {
      std::string data = entry.change.data.substr(begin - first, stop - begin);
      return Entry{entry.number, entry.at, {.inode = inode, .offset = begin, .data = data}};
    };
    if (from <= first && last <= to) {
      taken.push_back(std::move(entry));
    } else if (last <= from || to <= first) {
      left.push_back(std::move(entry));
    } else {
      if (first < from) left.push_back(part(first, from));
      taken.push_back(part(std::max(first, from), std::min(last, to)));
      if (to < last) left.push_back(part(to, last));
    }
  }
  std::move(left.rbegin(), left.rend(), std::front_inserter(pending));
  if (pending.empty()) dirty_.erase(file);
  for (const Entry& entry : taken) dirty_bytes_ -= entry.change.data.size();
  return taken;
}

// Requires that the journal is committed as far as the data needs it.
void PageCache::write_back(const std::vector<Entry>& data, bool fails) {
  for (const auto& [number, at, change] : data) {
    const bool is_lost = fails && change.kind == FileChangeKind::write;
    is_lost ? unwritten_.add(change, disk_) : unwritten_.apply(change, disk_);
  }
}

void PageCache::finish_started_writes(int64_t until) {
  for (; !started_.empty() && started_.front().at <= until; started_.pop_front())
    write_back(take_data(started_.front().change.inode, started_.front().number));
}

void PageCache::flush_before(uint64_t end) {
  commit_before(end);
  for (auto next = dirty_.begin(); next != dirty_.end();)
    write_back(take_data((next++)->first, end));
}

bool PageCache::has_more_than_times() const {
  return !dirty_.empty() || std::any_of(journal_.begin(), journal_.end(), [](const Entry& entry) {
    return entry.change.kind != FileChangeKind::touch;
  });
}

void PageCache::check_invariants() const {
  const auto is_in_order = [&](const std::deque<Entry>& entries) {
    const auto is_misplaced = [](const Entry& a, const Entry& b) { return a.number > b.number; };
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
  commit_before(usually_committed_);
  finish_started_writes();
  return forget_pending();
}

PageCache::Loss PageCache::forget_pending() {
  Loss loss;
  for (const Entry& entry : journal_) {
    loss.metadata += entry.change.kind == FileChangeKind::touch ? 0 : 1;
    if (entry.change.kind == FileChangeKind::rename) loss.renames.push_back(entry.change);
  }
  for (const auto& [inode, writes] : dirty_) {
    for (const Entry& entry : writes) loss.bytes[inode] += entry.change.data.size();
  }
  journal_.clear();
  dirty_.clear();
  needs_.clear();
  started_.clear();
  dirty_bytes_ = 0;
  committed_ = next_;
  names_ = {.names = disk_.names};
  for (const auto& [number, inode] : disk_.inodes)
    names_.inodes[number] = {.mode = inode.mode, .links = inode.links};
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

}  // namespace ordain::hosting
