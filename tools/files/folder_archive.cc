// The format is POSIX pax, with version 1.0 of GNU tar's records for sparse files.
#include "tools/files/folder_archive.h"

#include <sys/stat.h>

#include <algorithm>
#include <numeric>

#include "tools/files/input_files.h"

namespace ordain {
namespace {

constexpr size_t kTarBlock = 512;
constexpr int64_t kNanoseconds = 1'000'000'000;

void pad_to_tar_block(std::string& bytes) {
  bytes.resize((bytes.size() + kTarBlock - 1) / kTarBlock * kTarBlock);
}

// A record begins with its own length.
std::string pax_record(const std::string& key, const std::string& value) {
  const std::string rest = " " + key + "=" + value + "\n";
  size_t length = rest.size();
  while (length != rest.size() + std::to_string(length).size()) ++length;
  return std::to_string(length) + rest;
}

// Appends a header and its data. The pax records of the entry before override `name`.
void append_tar_entry(char type, const std::string& name, uint32_t mode, const std::string& data,
                      std::string& out) {
  constexpr size_t kName = 100, kMode = 100, kUser = 108, kGroup = 116, kSize = 124, kTime = 136,
                   kChecksum = 148, kType = 156, kLink = 157, kMagic = 257;
  std::string header = name.substr(0, kName - 1);
  header.resize(kTarBlock);
  const auto set_octal = [&](size_t at, size_t digits, uint64_t value) {
    for (; digits > 0; value /= 8) header[at + --digits] = static_cast<char>('0' + value % 8);
  };
  set_octal(kMode, 7, mode & 0777);
  set_octal(kUser, 7, 0);
  set_octal(kGroup, 7, 0);
  set_octal(kSize, 11, data.size());
  set_octal(kTime, 11, 0);
  header[kType] = type;
  if (type == '1' || type == '2') header[kLink] = '?';  // some readers need a target here
  header.replace(kMagic, 5, "ustar").replace(kMagic + 6, 2, "00").replace(kChecksum, 8, 8, ' ');
  const auto add = [](uint64_t sum, char byte) { return sum + static_cast<uint8_t>(byte); };
  set_octal(kChecksum, 6, std::accumulate(header.begin(), header.end(), uint64_t{0}, add));
  header[kChecksum + 6] = '\0';
  pad_to_tar_block(out.append(header).append(data));
}

// Returns the list of the regions with data, and then that data.
std::string sparse_tar_data(const FileContents& contents) {
  std::string regions, data;
  for (const auto& [index, bytes] : contents.pages) {
    const uint64_t offset = index * FileContents::kPage;
    const uint64_t length = std::min(FileContents::kPage, contents.size - offset);
    regions += std::to_string(offset) + "\n" + std::to_string(length) + "\n";
    data.append(bytes.view()).append(length - bytes.view().size(), '\0');
  }
  regions = std::to_string(contents.pages.size() + 1) + "\n" + regions +
            std::to_string(contents.size) + "\n0\n";
  pad_to_tar_block(regions);
  return regions + data;
}

// `first` is the first path of the same inode.
void append_tar_file(const std::string& path, const FileImage::Inode& inode,
                     const std::string& first, int64_t modified, std::string& out) {
  const char type = path != first         ? '1'
                    : S_ISLNK(inode.mode) ? '2'
                    : S_ISDIR(inode.mode) ? '5'
                                          : '0';
  const std::string fraction = std::to_string(kNanoseconds + modified % kNanoseconds).substr(1);
  std::string records =
      pax_record("mtime", std::to_string(modified / kNanoseconds) + "." + fraction);
  if (type == '0') {
    records += pax_record("GNU.sparse.major", "1") + pax_record("GNU.sparse.minor", "0") +
               pax_record("GNU.sparse.name", path) +
               pax_record("GNU.sparse.realsize", std::to_string(inode.contents.size));
  } else {
    records += pax_record("path", path);
    if (type != '5') records += pax_record("linkpath", type == '1' ? first : inode.target);
  }
  append_tar_entry('x', "PaxHeader", 0644, records, out);
  append_tar_entry(type, path, inode.mode, type == '0' ? sparse_tar_data(inode.contents) : "", out);
}

}  // namespace

std::optional<std::string> folder_archive(const FoldersByNode& folders, uint64_t most_bytes) {
  std::string out;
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
  return out.append(2 * kTarBlock, '\0');
}

}  // namespace ordain
