#include "tools/programs/results_folder.h"

#include <unistd.h>

#include <array>
#include <cerrno>
#include <cstring>
#include <ctime>
#include <fstream>

#include "sim/base/error.h"
#include "tools/files/write_repro.h"

namespace ordain::programs {
namespace {

namespace fs = std::filesystem;

constexpr size_t kResultsBufferBytes = 1 << 16;

std::string local_timestamp() {
  const std::time_t now = std::time(nullptr);
  std::tm parts{};
  localtime_r(&now, &parts);
  std::array<char, 32> text{};
  return {text.data(), std::strftime(text.data(), text.size(), "%Y%m%dT%H%M%S", &parts)};
}

[[noreturn]] void refuse_store(const std::string& path, const std::string& reason) {
  throw InputError("--store", Problem{"", "\"" + path + "\" cannot be written: " + reason, "",
                                      "name another folder with --store"});
}

}  // namespace

ResultsFolder::ResultsFolder(std::string store, const std::string& name)
    : store_(std::move(store)) {
  if (store_.empty()) return;
  const fs::path parent = store_ / safe_file_name(name);
  std::error_code error;
  for (fs::path at = parent; at.has_relative_path() && !fs::exists(at, error);
       at = at.parent_path()) {
    created_.push_back(at);
  }
  fs::create_directories(parent, error);
  const std::string stem = (parent / local_timestamp()).string();
  for (uint64_t n = 1; !error && path_.empty(); ++n) {
    const std::string path = stem + (n == 1 ? "" : "-" + std::to_string(n));
    if (fs::create_directory(path, error)) path_ = path;
  }
  if (!error) return;
  remove_created();
  refuse_store(store_.string(), error.message());
}

ResultsFolder::~ResultsFolder() {
  if (!kept_) remove_created();
}

void ResultsFolder::remove_created() {
  std::error_code ignored;
  if (!path_.empty()) fs::remove_all(path_, ignored);
  for (const fs::path& folder : created_) ::rmdir(folder.c_str());
}

void ResultsFolder::append(const std::string& file, std::string_view text) {
  if (path_.empty()) return;
  std::string& buffer = buffers_[file];
  buffer += text;
  if (buffer.size() >= kResultsBufferBytes) flush(file, buffer);
}

void ResultsFolder::flush(const std::string& file, std::string& buffer) const {
  const fs::path path = fs::path(path_) / file;
  std::error_code ignored;  // opening the file reports it
  fs::create_directories(path.parent_path(), ignored);
  std::ofstream out(path, std::ios::binary | std::ios::app);
  if (!(out << buffer).flush()) refuse_store(path.string(), std::strerror(errno));
  buffer.clear();
}

void ResultsFolder::keep() {
  if (path_.empty()) return;
  kept_ = true;
  for (auto& [file, buffer] : buffers_) flush(file, buffer);
  // The link is a convenience. A file system may have no links, and a user's own file stays.
  std::error_code error;
  const fs::path latest = store_ / "latest";
  if (fs::is_symlink(latest, error)) fs::remove(latest, error);
  fs::create_directory_symlink(fs::path(path_).lexically_relative(store_), latest, error);
}

}  // namespace ordain::programs
