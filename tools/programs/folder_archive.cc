#include "tools/programs/folder_archive.h"

#include <sys/stat.h>

#include <algorithm>

#include "tools/files/input_files.h"
#include "tools/programs/archive_writer.h"

namespace ordain::programs {
namespace {

constexpr int64_t kNanoseconds = 1'000'000'000;

// `first` is the first path of the same inode.
void append_tar_file(const std::string& path, const FileImage::Inode& inode,
                     const std::string& first, int64_t modified, ArchiveWriter& out) {
  const FileContents& contents = inode.contents;
  const ArchiveEntry entry = make_archive_entry(path, inode.mode & (S_IFMT | 0777U), contents.size);
  archive_entry_set_mtime(entry.get(), modified / kNanoseconds, modified % kNanoseconds);
  if (path != first) {
    archive_entry_set_hardlink(entry.get(), first.c_str());
    archive_entry_set_size(entry.get(), 0);
    return out.begin(entry);
  }
  if (S_ISLNK(inode.mode)) archive_entry_set_symlink(entry.get(), inode.target.c_str());
  const auto mark_data = [&](uint64_t offset) {
    const uint64_t length = std::min(FileContents::kPage, contents.size - offset);
    archive_entry_sparse_add_entry(entry.get(), static_cast<int64_t>(offset),
                                   static_cast<int64_t>(length));
  };
  for (const auto& [index, page] : contents.pages) mark_data(index * FileContents::kPage);
  mark_data(contents.size);  // or a file that is one hole would not count as sparse
  out.begin(entry);
  out.write("");  // the first write stores the map of the holes
  static const std::string zeros(size_t{1} << 20U, '\0');  // libarchive takes holes, and drops them
  uint64_t at = 0;
  for (const auto& [index, page] : contents.pages) {
    const uint64_t offset = index * FileContents::kPage;
    for (; at < offset; at += zeros.size())
      out.write(std::string_view(zeros).substr(0, offset - at));
    out.write(page.view());
    at = offset + page.size();
  }
}

}  // namespace

std::optional<std::string> folder_archive(const FoldersByNode& folders, uint64_t most_bytes) {
  ArchiveWriter out(ArchiveWriter::Format::pax);
  for (const auto& [node, folder] : folders) {
    int64_t latest = kNanoseconds;  // for the files without a time
    for (const auto& [number, inode] : folder->inodes) latest = std::max(latest, inode.modified);
    append_tar_file(node, {.mode = S_IFDIR | 0700}, node, latest, out);
    std::map<uint64_t, std::string> first_paths;
    for (const auto& [name, number] : folder->names) {
      const FileImage::Inode& inode = folder->inodes.at(number);
      const std::string path = node + "/" + name;
      const bool is_stored = S_ISREG(inode.mode) || S_ISDIR(inode.mode) || S_ISLNK(inode.mode);
      if (!is_stored || !is_path_inside(path)) continue;
      if (out.size() + inode.contents.pages.size() * FileContents::kPage > most_bytes)
        return std::nullopt;
      append_tar_file(path, inode, first_paths.emplace(number, path).first->second,
                      inode.modified > 0 ? inode.modified : latest, out);
    }
    // start.sh must not take these from a Procfile's project.
    FileImage::Inode removed{.mode = S_IFREG | 0600};
    for (const std::string& name : folder->adopted) {
      if (!folder->names.contains(name))
        removed.contents.write(removed.contents.size, "./" + name + "\n");
    }
    const std::string list = node + "/.ordain-removed";
    if (removed.contents.size > 0) append_tar_file(list, removed, list, latest, out);
  }
  return out.finish();
}

}  // namespace ordain::programs
