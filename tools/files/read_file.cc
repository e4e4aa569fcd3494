#include "tools/files/read_file.h"

#include <sys/stat.h>
#include <unistd.h>

#include <filesystem>
#include <map>
#include <mutex>
#include <variant>
#include <vector>

#include "sim/base/error.h"
#include "sim/base/text.h"
#include "tools/files/path_claims.h"
#include "tools/files/scenario_files.h"
#include "tools/process/file_text.h"

namespace ordain {
namespace {

namespace fs = std::filesystem;

constexpr size_t kMaxListed = 10'000;

std::vector<std::string> entries_of(const fs::path& folder) {
  std::vector<std::string> out;
  std::error_code error;
  fs::directory_iterator entry(folder.empty() ? "." : folder, error);
  for (; !error && entry != fs::directory_iterator() && out.size() < kMaxListed;
       entry.increment(error)) {
    out.push_back(entry->path().filename().string());
  }
  return out;
}

// The path with its first missing part replaced by its nearest neighbour, while that goes well.
std::string nearest_path(const fs::path& path) {
  std::error_code error;
  fs::path found;
  for (const fs::path& part : path) {
    if (fs::exists(found / part, error)) {
      found /= part;
      continue;
    }
    const std::optional<std::string> closest = nearest(part.string(), entries_of(found));
    if (!closest) return "";
    found /= *closest;
  }
  return found.string();
}

std::string suggestion(const std::string& path) {
  std::string found = nearest_path(path);
  if (found.empty() || fs::path(found) == path) found = scenario_called(path);
  return found.empty() ? "" : "did you mean \"" + found + "\"?";
}

bool is_standard_input(const std::string& path) {
  std::error_code error;
  return path == "/dev/stdin" || (path == "-" && !fs::exists(path, error));
}

// The state that the reads of this process share.
struct FilesRead {
  std::mutex mutex;
  std::map<std::pair<dev_t, ino_t>, std::variant<std::string, InputError>> streams;
  std::string largest;
  uint64_t largest_size = 0;
};

FilesRead& files_read() {
  static FilesRead files;
  return files;
}

// A stream can be read only once, so its outcome is kept for any further use, by any of its names.
std::string read_stream(const std::string& path, uint64_t limit) {
  const bool input = is_standard_input(path);
  struct stat status = {};
  static_cast<void>(input ? ::fstat(STDIN_FILENO, &status) : ::stat(path.c_str(), &status));
  const std::lock_guard lock(files_read().mutex);
  const auto [kept, is_new] = files_read().streams.try_emplace({status.st_dev, status.st_ino});
  try {
    if (is_new) {
      kept->second = input ? read_bytes(STDIN_FILENO, path, limit) : read_bytes(path, limit);
    }
  } catch (const InputError& error) {
    kept->second = error;
  }
  if (const auto* error = std::get_if<InputError>(&kept->second)) throw InputError(*error);
  return std::get<std::string>(kept->second);
}

void note_size(const std::string& path, uint64_t size) {
  FilesRead& files = files_read();
  const std::lock_guard lock(files.mutex);
  if (size <= files.largest_size) return;
  files.largest = path;
  files.largest_size = size;
}

std::string text_of_file(std::string bytes, const std::string& path, uint64_t limit,
                         StrayBytes stray) {
  note_size(path, bytes.size());
  std::string text = bytes_to_text(std::move(bytes), path, limit, stray);
  note_size(path, text.size());
  return text;
}

}  // namespace

std::string read_file(const std::string& path, uint64_t limit) {
  note_input(path);
  std::error_code error;
  const fs::file_status status = fs::status(path, error);
  if (!fs::exists(status) && !is_standard_input(path)) {
    if (const fs::path target = fs::read_symlink(path, error); !error) {
      throw InputError(path, Problem{"", "there is no such file",
                                     "it is a broken link to \"" + target.string() + "\"", ""});
    }
    throw InputError(path, Problem{"", "there is no such file", "", suggestion(path)});
  }
  if (fs::is_directory(status)) {
    throw InputError(path, Problem{"", "this is a directory", "it must be a file", ""});
  }
  return is_stream(path) ? read_stream(path, limit) : read_bytes(path, limit);
}

std::string read_text_file(const std::string& path, uint64_t limit) {
  return text_of_file(read_file(path, limit), path, limit, StrayBytes::refuse);
}

std::string read_history_file(const std::string& path, uint64_t limit) {
  std::string bytes = path == "-" ? read_bytes(STDIN_FILENO, path, limit) : read_file(path, limit);
  std::string text = text_of_file(std::move(bytes), path, limit, StrayBytes::keep);
  remove_colours(text);
  return text;
}

bool is_stream(const std::string& path) {
  std::error_code error;
  return is_standard_input(path) || path.starts_with("/dev/fd/") ||
         path.starts_with("/proc/self/fd/") || fs::is_fifo(path, error);
}

std::string blame_large_file() {
  constexpr uint64_t kMostGrowth = 32;  // from the size of a text to that of its parsed form
  const FilesRead& files = files_read();
  if (files.largest_size < memory_for_files() / kMostGrowth) return "";
  return files.largest + ": the file is too large (" + std::to_string(files.largest_size) +
         " bytes) for the available memory";
}

}  // namespace ordain
