#include "sim/program/unwritten_pages.h"

#include <algorithm>

namespace ordain::hosting {

void UnwrittenPages::add(const FileChange& change, const FileImage& disk) {
  const auto on_disk = disk.inodes.find(change.inode);
  if (on_disk == disk.inodes.end()) return;
  if (!has(change.inode)) files_[change.inode].cached = on_disk->second.contents;
  File& file = files_.at(change.inode);
  file.cached.apply(change);
  const uint64_t end = change.offset + change.data.size();
  for (uint64_t i = change.offset / FileContents::kPage; i * FileContents::kPage < end; ++i) {
    file.pages.insert(i);
    file.recent.insert(i);
  }
}

void UnwrittenPages::apply(const FileChange& change, FileImage& disk) {
  disk.apply(change);
  std::erase_if(files_, [&](const auto& entry) { return !disk.inodes.contains(entry.first); });
  if (!has(change.inode)) return;
  files_.at(change.inode).cached.apply(change);
  if (change.kind == FileChangeKind::resize) {
    write(change.inode, change.size, UINT64_MAX, disk);
  } else if (change.kind == FileChangeKind::write || change.kind == FileChangeKind::zero) {
    write(change.inode, change.offset, change.offset + change.size + change.data.size(), disk);
  }
}

void UnwrittenPages::write(uint64_t inode, uint64_t begin, uint64_t end, FileImage& disk) {
  constexpr uint64_t kPage = FileContents::kPage;
  if (!has(inode)) return;
  auto& [cached, pages, recent] = files_.at(inode);
  for (auto page = pages.lower_bound(begin / kPage); page != pages.end() && *page * kPage < end;
       page = pages.erase(page)) {
    if (*page * kPage >= cached.size) continue;
    std::string data(cached.page(*page));
    data.resize(std::min(kPage, cached.size - *page * kPage));
    disk.inodes.at(inode).contents.write(*page * kPage, data);
  }
  if (pages.empty()) files_.erase(inode);
}

// The file keeps the size that the failed writes gave it.
void UnwrittenPages::evict(const FileChange& change, FileImage& disk) {
  if (!has(change.inode)) return;
  FileContents& cached = files_.at(change.inode).cached;
  if (change.offset < cached.size)
    cached.write(change.offset, change.data.substr(0, cached.size - change.offset));
  write(change.inode, change.offset, change.offset + change.data.size(), disk);
}

StalePages UnwrittenPages::take_stale(Which which, const FileImage& disk) {
  StalePages out;
  for (auto& [inode, file] : files_) {
    const std::map<uint64_t, Bytes>& stored = disk.inodes.at(inode).contents.pages;
    for (const uint64_t index : which == Which::all ? file.pages : file.recent) {
      if (file.pages.contains(index))
        out.files[inode][index] = stored.contains(index) ? stored.at(index) : Bytes();
    }
    file.recent.clear();
  }
  return out;
}

void UnwrittenPages::overlay(FileImage& image) const {
  for (const auto& [inode, file] : files_) image.inodes.at(inode).contents = file.cached;
}

}  // namespace ordain::hosting
