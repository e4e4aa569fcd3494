#include "tools/explorer/server/folder.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cstdio>
#include <fstream>
#include <iterator>

#include "sim/base/error.h"
#include "sim/base/hash.h"
#include "sim/base/text.h"
#include "sim/scenario/json_reader.h"
#include "tools/process/file_text.h"
#include "tools/process/lies_in.h"

namespace ordain::explorer {
namespace {

namespace fs = std::filesystem;

std::optional<std::string> decoded(std::string_view text) {
  std::string out;
  for (size_t at = 0; at < text.size(); ++at) {
    if (text[at] != '%') {
      out += text[at];
      continue;
    }
    const std::optional<uint64_t> code =
        at + 2 < text.size() ? parse_u64("0x" + std::string(text.substr(at + 1, 2))) : std::nullopt;
    if (!code || *code == 0) return std::nullopt;
    out += static_cast<char>(*code);
    at += 2;
  }
  return out;
}

// Creates a synced file with the mode and, if possible, the owner of `model`, if that exists.
bool create_like(const fs::path& model, const fs::path& path, const std::string& text) {
  struct stat old {};
  const bool replaces = stat(model.c_str(), &old) == 0;
  unlink(path.c_str());  // left by a crash
  const int number =
      open(path.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, replaces ? 0600 : 0666);
  std::FILE* file = number < 0 ? nullptr : fdopen(number, "wb");
  if (file == nullptr) return false;
  if (replaces) {
    [[maybe_unused]] const bool keeps_group =
        fchown(number, old.st_uid, old.st_gid) == 0 || fchown(number, -1, old.st_gid) == 0;
    fchmod(number, old.st_mode & 0777);
  }
  const bool synced = std::fwrite(text.data(), 1, text.size(), file) == text.size() &&
                      std::fflush(file) == 0 && fsync(number) == 0;
  return std::fclose(file) == 0 && synced;
}

void sync_names_in(const fs::path& folder) {
  const int number = open(folder.c_str(), O_RDONLY | O_CLOEXEC);
  if (number < 0) return;
  fsync(number);
  close(number);
}

}  // namespace

std::optional<std::string> path_of(const std::string& target) {
  if (!target.starts_with('/')) return std::nullopt;
  std::optional<std::string> path =
      decoded(std::string_view(target).substr(1, target.find_first_of("?#") - 1));
  if (!path) return std::nullopt;
  if (path->empty() || path->ends_with('/')) *path += "index.html";
  for (size_t begin = 0, end; begin <= path->size(); begin = end + 1) {
    end = std::min(path->find('/', begin), path->size());
    if (begin == end || (*path)[begin] == '.') return std::nullopt;
  }
  return path;
}

Folder::Folder(fs::path root) {
  std::error_code error;
  root_ = fs::canonical(root, error);
  if (error || !fs::is_directory(root_)) {
    throw InputError(root.string(), Problem{"", "there is no such folder", "", ""});
  }
}

std::optional<fs::path> Folder::file_inside(const std::string& path) const {
  std::error_code error;
  const fs::path whole = fs::canonical(root_ / path, error);
  if (error || !lies_in(root_, whole) || !fs::is_regular_file(whole, error)) return std::nullopt;
  return whole;
}

std::optional<std::string> Folder::read(const std::string& path) const {
  const std::optional<fs::path> whole = file_inside(path);
  if (!whole) return std::nullopt;
  std::ifstream file(*whole, std::ios::binary);
  return std::string(std::istreambuf_iterator<char>(file), {});
}

std::optional<std::string> Folder::read_text(const std::string& path) const {
  const std::optional<fs::path> whole = file_inside(path);
  if (!whole) return std::nullopt;
  return bytes_to_text(read_bytes(whole->string(), kMaxFileBytes), path, kMaxFileBytes);
}

bool Folder::write(const std::string& path, const std::string& text) const {
  std::error_code error;
  const fs::path plain = root_ / path;
  const fs::path folder = fs::canonical(plain.parent_path(), error);
  if (error || !lies_in(root_, folder) || !fs::is_directory(folder, error)) return false;
  const fs::path whole = folder / plain.filename();
  const fs::file_status there = fs::symlink_status(whole, error);
  if (fs::exists(there) && !fs::is_regular_file(there)) return false;
  const fs::path beside = folder / ("." + plain.filename().string() + ".new");
  if (!create_like(whole, beside, text) || std::rename(beside.c_str(), whole.c_str()) != 0) {
    fs::remove(beside, error);
    return false;
  }
  sync_names_in(folder);
  return true;
}

std::string version_of(const std::string& text) {
  return '"' + hex64(hash_bytes(text.data(), text.size())) + '"';
}

}  // namespace ordain::explorer
