#include "sim/program/file_losses.h"

#include <algorithm>
#include <set>

#include "sim/base/quirks/program_host.h"
#include "sim/base/text.h"
#include "sim/core/volatile_paths.h"

namespace ordain::hosting {
namespace {

// Returns the visible effects of lost metadata: " (a is gone, b is back)", or "".
std::string describe_metadata_loss(const FileImage& before, const FileImage& after) {
  std::vector<std::string> names, others;
  for (const auto& [path, inode] : before.names) {
    const auto kept = after.names.find(path);
    if (kept == after.names.end() || kept->second != inode) {
      names.push_back(path + (kept == after.names.end() ? " is gone" : " is an earlier file"));
      continue;
    }
    const FileImage::Inode &old = before.inodes.at(inode), &now = after.inodes.at(inode);
    if (old.mode != now.mode) others.push_back(path + " has an earlier mode");
    if (old.contents.size != now.contents.size)
      others.push_back(path + " has " + count(now.contents.size, "byte"));
  }
  for (const auto& [path, inode] : after.names) {
    if (!before.names.contains(path)) names.push_back(path + " is back");
  }
  names.insert(names.end(), others.begin(), others.end());
  return names.empty() ? "" : " (" + shortened(join(names, ", "), 160) + ")";
}

// `before` has the names that the program last saw.
std::string describe_file_loss(PageCache::Loss loss, const FileImage& before) {
  constexpr size_t kMostNames = 3;
  std::vector<std::string> parts;
  uint64_t others = 0;
  for (const auto& [path, inode] : before.names) {
    const auto lost = loss.bytes.extract(inode);
    if (!lost) continue;
    if (parts.size() == kMostNames) {
      ++others;
    } else {
      parts.push_back(count(lost.mapped(), "byte") + " of " + shortened(path, 80));
    }
  }
  if (others > 0) parts.push_back("writes to " + count(others, "more file"));
  if (!loss.renames.empty()) {
    const FileChange& first = loss.renames.front();
    parts.insert(parts.begin(),
                 "the rename of " + shortened(first.path, 80) + " to " + shortened(first.data, 80));
    --loss.metadata;
  }
  if (loss.metadata > 0) {
    parts.push_back(count(loss.metadata, loss.renames.empty() ? "change" : "more change") +
                    " of names, modes or sizes");
  }
  return join(parts, ", ");
}

// Adds the differences in the first `size` bytes of a page, with one range for adjacent sectors.
void compare_page(uint64_t start, uint64_t size, std::string before, std::string after,
                  std::vector<LostRange>& ranges) {
  constexpr uint64_t kSector = 512;
  before.resize(size);
  after.resize(size);
  for (uint64_t sector = 0; sector < size; sector += kSector) {
    uint64_t begin = sector, end = std::min(sector + kSector, size);
    while (begin < end && before[begin] == after[begin]) ++begin;
    while (begin < end && before[end - 1] == after[end - 1]) --end;
    if (begin == end) continue;
    const LostBytes kind =
        after.find_first_not_of('\0', begin) < end ? LostBytes::earlier : LostBytes::zeros;
    if (!ranges.empty() && ranges.back().kind == kind &&
        ranges.back().end + kSector > start + sector) {
      ranges.back().end = start + end;
    } else {
      ranges.push_back({start + begin, start + end, kind});
    }
  }
}

std::vector<LostRange> compare_contents(const FileContents& before, const FileContents& after) {
  const uint64_t size = std::min(before.size, after.size);
  std::set<uint64_t> pages;
  for (const FileContents* file : {&before, &after}) {
    for (const auto& [index, page] : file->pages) {
      if (before.page(index) != after.page(index)) pages.insert(index);
    }
  }
  std::vector<LostRange> ranges;
  for (const uint64_t index : pages) {
    const uint64_t start = index * FileContents::kPage;
    if (start >= size) break;
    compare_page(start, std::min(FileContents::kPage, size - start),
                 std::string(before.page(index)), std::string(after.page(index)), ranges);
  }
  if (size < before.size) ranges.push_back({size, before.size, LostBytes::missing});
  return ranges;
}

FileLoss compare_file(const std::string& path, const FileImage& before, const FileImage& after) {
  const auto old_name = before.names.find(path), new_name = after.names.find(path);
  const bool existed = old_name != before.names.end(), exists = new_name != after.names.end();
  FileLoss loss{path};
  if (existed) loss.size_before = before.inodes.at(old_name->second).contents.size;
  if (exists) loss.size_after = after.inodes.at(new_name->second).contents.size;
  if (!existed || !exists || old_name->second != new_name->second) {
    loss.name = !exists ? LostName::gone : !existed ? LostName::back : LostName::earlier_file;
    return loss;
  }
  const FileImage::Inode& old = before.inodes.at(old_name->second);
  const FileImage::Inode& now = after.inodes.at(new_name->second);
  loss.ranges = compare_contents(old.contents, now.contents);
  loss.has_earlier_mode = old.mode != now.mode;
  loss.has_earlier_time = old.modified != now.modified;
  return loss;
}

}  // namespace

FileImage without_volatile_files(FileImage files) {
  std::erase_if(files.names, [](const auto& name) { return is_volatile_path(name.first); });
  return files;
}

std::vector<FileLoss> compare_files(const FileImage& before, const FileImage& after) {
  FileImage both{.names = before.names};
  both.names.insert(after.names.begin(), after.names.end());
  both = without_volatile_files(std::move(both));
  std::vector<FileLoss> losses;
  for (const auto& [path, inode] : both.names) {
    FileLoss loss = compare_file(path, before, after);
    if (loss != FileLoss{path, LostName::kept, loss.size_before, loss.size_before})
      losses.push_back(std::move(loss));
  }
  return losses;
}

std::string describe_loss(PageCache::Loss loss, const FileImage& before, const FileImage& after,
                          EngineRules rules) {
  std::erase_if(loss.renames, [&](const FileChange& rename) {
    return rules.has(quirk::syncs_commit_everything) || is_volatile_path(rename.data);
  });
  const FileImage on_disk = without_volatile_files(before);
  std::string effects;
  if (loss.metadata > 0) {
    effects = describe_metadata_loss(on_disk, without_volatile_files(after));
    if (effects.empty() && !describe_metadata_loss(before, after).empty())
      loss.metadata = loss.renames.size();
  }
  return describe_file_loss(std::move(loss), on_disk) + effects;
}

}  // namespace ordain::hosting
