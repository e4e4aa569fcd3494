#include "tools/programs/runner/files/change_log.h"

#include <sys/stat.h>

#include <algorithm>

#include "tools/programs/runner/files/sparse_files.h"

namespace ordain::runner {
namespace {

bool has_no_name(const Descriptor& file) {
  struct stat status {};
  return fstat(file.get(), &status) != 0 || status.st_nlink == 0;
}

CallKind call_of(FileChangeKind kind) {
  switch (kind) {
    case FileChangeKind::create:
    case FileChangeKind::link:
    case FileChangeKind::adopt:
      return CallKind::create;
    case FileChangeKind::remove:
      return CallKind::remove;
    case FileChangeKind::rename:
    case FileChangeKind::exchange:
      return CallKind::rename;
    case FileChangeKind::chmod:
      return CallKind::chmod;
    case FileChangeKind::resize:
      return CallKind::truncate;
    case FileChangeKind::sync:
    case FileChangeKind::sync_all:
    case FileChangeKind::failed_sync:
      return CallKind::sync;
    default:
      return CallKind::write;
  }
}

}  // namespace

void ChangeLog::add(FileChange change) {
  if (change.kind == FileChangeKind::touch)  // it is no crash point
    return changes_.push_back(std::move(change));
  ++count_;
  stale_.apply(change);
  has_new_names_ = !change.is_sync() && (has_new_names_ || !change.path.empty());
  syncs_ += change.is_sync() ? 1 : 0;
  if (change.kind == FileChangeKind::write) dirty_.insert(change.inode);
  if (change.is_sync()) dirty_.erase(change.inode);
  if (change.kind == FileChangeKind::sync_all) dirty_.clear();
  const uint64_t inode = change.kind == FileChangeKind::sync_all ? FileImage::kRoot : change.inode;
  last_call_ = {call_of(change.kind), change.path.empty() ? names_[inode] : change.path};
  if (last_call_.call == CallKind::create) name_file(inode, change.path);
  if (last_call_.call == CallKind::rename) name_file(inode, change.data);
  if (change.kind == FileChangeKind::remove || change.kind == FileChangeKind::rename) {
    std::erase_if(watched_, [](const auto& entry) { return has_no_name(entry.second.file); });
  } else if (const auto found = watched_.find(change.inode); found != watched_.end()) {
    found->second.reported.apply(change);
  }
  changes_.push_back(std::move(change));
}

void ChangeLog::watch(uint64_t inode, const std::string& real_path, bool is_writable) {
  Watched& watched = watched_[inode];
  watched.is_writable |= is_writable;
  if (watched.file) return;
  watched.file = open_to_read(real_path);
  watched.reported = read_contents(watched.file);
}

void ChangeLog::move_watch(uint64_t inode, const std::string& real_path) {
  const auto found = watched_.find(inode);
  if (found != watched_.end()) found->second.file = open_to_read(real_path);
}

std::vector<uint64_t> ChangeLog::watched(bool all) const {
  std::vector<uint64_t> inodes;
  for (const auto& [inode, file] : watched_) {
    if (all || file.is_writable) inodes.push_back(inode);
  }
  return inodes;
}

bool ChangeLog::is_mapped_writable(uint64_t inode) const {
  const auto found = watched_.find(inode);
  return found != watched_.end() && found->second.is_writable;
}

size_t ChangeLog::watched_bytes(uint64_t inode) const {
  const auto found = watched_.find(inode);
  return found == watched_.end() ? 0 : found->second.reported.pages.size() * FileContents::kPage;
}

// A store cannot make a hole, so the pages outside holes show all stores.
size_t ChangeLog::find_stores(uint64_t inode, size_t at_most) {
  const auto found = watched_.find(inode);
  if (found == watched_.end()) return 0;
  const Watched& watched = found->second;
  size_t bytes = 0;
  for_each_page(watched.file, [&](uint64_t index, std::string_view page) {
    const std::string_view now = FileContents::without_trailing_zeros(page);
    const std::string_view before = watched.reported.page(index);
    if (now == before) return true;
    add({.inode = inode,
         .offset = index * FileContents::kPage,
         .data = std::string(page.substr(0, std::max(now.size(), before.size())))});
    bytes += FileContents::kPage;
    return bytes <= at_most;
  });
  return bytes;
}

}  // namespace ordain::runner
