#include "tools/files/program_folder.h"

#include <sys/stat.h>

#include <algorithm>
#include <cerrno>
#include <filesystem>
#include <fstream>

#include "sim/base/encode.h"
#include "sim/base/error.h"
#include "sim/base/hash.h"
#include "sim/base/text.h"
#include "sim/core/volatile_paths.h"
#include "sim/run/export/event_text.h"
#include "tools/files/input_files.h"

namespace ordain {
namespace {

namespace fs = std::filesystem;

// Pipes and sockets have no contents.
bool is_stored_entry(const std::string& path, const FileImage::Inode& inode) {
  return !is_volatile_path(path) &&
         (S_ISREG(inode.mode) || S_ISDIR(inode.mode) || S_ISLNK(inode.mode));
}

void write_sparse_copy(const fs::path& path, const FileContents& contents) {
  std::ofstream out(path, std::ios::binary);
  for (const auto& [index, bytes] : contents.pages) {
    out.seekp(static_cast<std::streamoff>(index * FileContents::kPage)) << bytes.view();
  }
  out.close();
  if (!out) throw fs::filesystem_error("", std::error_code(errno, std::generic_category()));
  fs::resize_file(path, contents.size);
}

// A name that the escapes would make too long keeps its start, and gets a hash.
std::string portable_path(const std::string& path) {
  constexpr size_t kLongestName = 255, kKeptBytes = 200;
  constexpr std::string_view kRefused = "\":<>|*?\\%";
  fs::path out;
  for (const fs::path& part : fs::path(path)) {
    std::string name;
    for (const char c : part.string()) {
      const auto byte = static_cast<uint8_t>(c);
      const bool is_refused = byte < ' ' || kRefused.find(c) != kRefused.npos;
      name += is_refused
                  ? std::string{'%', "0123456789ABCDEF"[byte / 16], "0123456789ABCDEF"[byte % 16]}
                  : std::string(1, c);
    }
    out /= name.size() <= kLongestName ? name : shortened(name, kKeptBytes) + hex64(hash_of(name));
  }
  return out.string();
}

// `first` is the first path of the same inode.
void write_folder_entry(const fs::path& path, const FileImage::Inode& inode, const fs::path& first,
                        FileNames names) {
  const bool is_directory = S_ISDIR(inode.mode);
  fs::create_directories(is_directory ? path : path.parent_path());
  if (S_ISLNK(inode.mode))
    return fs::create_symlink(names == FileNames::real ? inode.target : portable_path(inode.target),
                              path);
  if (path != first) return fs::create_hard_link(first, path);
  if (!is_directory) write_sparse_copy(path, inode.contents);
  fs::permissions(path, static_cast<fs::perms>((inode.mode & 0755) | (is_directory ? 0700 : 0600)));
}

}  // namespace

void require_unused_folder(const std::string& to, const std::string& node) {
  const fs::path path = fs::path(to) / node;
  std::error_code error;
  const fs::file_status status = fs::symlink_status(path, error);
  if (!fs::exists(status) || (fs::is_directory(status) && fs::is_empty(path, error))) return;
  throw InputError("--output", Problem{"", "\"" + path.string() + "\" already exists", "",
                                       "remove it, or choose another folder"});
}

std::vector<std::string> write_program_folders(const FoldersByNode& folders, const std::string& to,
                                               uint64_t budget, FileNames names) {
  std::multimap<uint64_t, std::pair<std::string, const FileImage::Inode*>> by_size;
  for (const auto& [node, folder] : folders) {
    require_unused_folder(to, node);
    for (const auto& [path, number] : folder->names) {
      const FileImage::Inode& inode = folder->inodes.at(number);
      if (!is_stored_entry(path, inode)) continue;
      by_size.emplace(inode.contents.size, std::pair(node + "/" + path, &inode));
    }
  }
  std::vector<std::string> omitted;
  std::map<const FileImage::Inode*, fs::path> written;
  for (const auto& [size, entry] : by_size) {
    const auto& [name, inode] = entry;
    const uint64_t cost = std::max(size, FileContents::kPage);
    const bool is_link = S_ISLNK(inode->mode);
    if (cost > budget || !is_path_inside(name) || (is_link && !is_path_inside(inode->target))) {
      omitted.push_back(single_line(
          name + " (" + (is_link ? "a link to " + inode->target : count(size, "byte")) + ")"));
      continue;
    }
    budget -= cost;
    const fs::path path = fs::path(to) / (names == FileNames::real ? name : portable_path(name));
    try {
      write_folder_entry(path, *inode, written.emplace(inode, path).first->second, names);
    } catch (const fs::filesystem_error& error) {
      throw InputError(
          "", Problem{"", "\"" + path.string() + "\" cannot be written: " + error.code().message(),
                      "", ""});
    }
  }
  return omitted;
}

void export_program_folders(const FoldersByNode& folders, const std::string& to, const Warn& warn) {
  const std::vector<std::string> omitted = write_program_folders(folders, to, UINT64_MAX);
  if (!omitted.empty()) warn({"--output: not written: " + shortened(join(omitted, ", "), 400)});
  if (std::all_of(folders.begin(), folders.end(),
                  [](const auto& entry) { return entry.second->names.empty(); })) {
    warn({"--output: there are no files to export, so the folder is unchanged"});
  }
}

std::map<std::string, uint64_t> file_sizes(const FileImage& folder) {
  std::map<std::string, uint64_t> out;
  for (const auto& [path, number] : folder.names) {
    const FileImage::Inode& inode = folder.inodes.at(number);
    if (S_ISREG(inode.mode) && is_stored_entry(path, inode)) out[path] = inode.contents.size;
  }
  return out;
}

}  // namespace ordain
