#include "tools/programs/results_folder.h"

#include <unistd.h>

#include <array>
#include <cerrno>
#include <cstring>
#include <ctime>
#include <fstream>

#include "sim/base/error.h"
#include "sim/base/text.h"
#include "tools/files/write_repro.h"
#include "tools/programs/runner/test_results.h"

namespace ordain::programs {
namespace {

namespace fs = std::filesystem;

std::string local_timestamp() {
  const std::time_t now = std::time(nullptr);
  std::tm parts{};
  localtime_r(&now, &parts);
  std::array<char, 32> text{};
  return {text.data(), std::strftime(text.data(), text.size(), "%Y%m%dT%H%M%S", &parts)};
}

// Hides the folder from the nodes of a project that contains it.
void mark_as_results(const fs::path& folder) {
  std::ofstream(folder / runner::kResultsMark).close();
}

[[noreturn]] void refuse_store(const std::string& path, const std::string& reason) {
  throw InputError("--store", Problem{"", "\"" + path + "\" cannot be written: " + reason, "",
                                      "name another folder with --store"});
}

}  // namespace

ResultsFolder::ResultsFolder(std::string store, const std::string& name)
    : store_(std::move(store)) {
  constexpr uint64_t kMostAttempts = 100;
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
    // Another test removes the parent that it has created, if it stores nothing.
    if (error == std::errc::no_such_file_or_directory && n < kMostAttempts)
      fs::create_directories(parent, error);
  }
  if (error) {
    remove_created();
    refuse_store(store_.string(), error.message());
  }
  mark_as_results(path_);
}

ResultsFolder::~ResultsFolder() {
  // Repros are saved here without append().
  std::error_code error;
  for (fs::directory_iterator at(path_, error), end; !kept_ && at != end; at.increment(error)) {
    if (at->is_regular_file(error) && at->path().filename() != runner::kResultsMark) keep();
  }
  if (!kept_) {
    remove_created();
  } else if (fs::remove(fs::path(path_) / runner::kResultsMark, error) &&
             !runner::is_test_run(path_)) {
    mark_as_results(path_);
  }
}

void ResultsFolder::remove_created() {
  std::error_code ignored;
  if (!path_.empty()) fs::remove_all(path_, ignored);
  for (const fs::path& folder : created_) ::rmdir(folder.c_str());
}

void ResultsFolder::append(const std::string& file, std::string_view text) {
  if (path_.empty() || failed_.contains(file)) return;
  if (!text.empty()) keep();
  if (file != open_name_) {
    const fs::path path = fs::path(path_) / file;
    std::error_code ignored;  // opening the file reports it
    fs::create_directories(path.parent_path(), ignored);
    open_file_ = std::ofstream(path, std::ios::binary | std::ios::app);
    open_name_ = file;
  }
  if ((open_file_ << text).flush()) return;
  note_failure(file, std::strerror(errno));
  open_file_.close();
  // A part of a log is useful. A part of another file misleads, and takes the space of the rest.
  if (!file.ends_with(".log")) ::unlink((path_ + "/" + file).c_str());
}

void ResultsFolder::append_log(const std::string& node, const std::string& text,
                               std::optional<Time> time) {
  if (path_.empty()) return;
  append(*logs_.insert("node-logs/" + node + ".log").first,
         time ? format_seconds(time->ns, 8) + "  " + text : text);
}

void ResultsFolder::clear_logs() {
  std::error_code ignored;
  for (const std::string& log : logs_) fs::resize_file(path_ + "/" + log, 0, ignored);
}

void ResultsFolder::take_files_of(const ResultsFolder& other) {
  keep();
  open_name_.clear();
  std::error_code error;
  for (const fs::directory_entry& entry : fs::directory_iterator(other.path_, error)) {
    const fs::path name = entry.path().filename();
    if (name == runner::kResultsMark) continue;
    fs::remove_all(path_ / name, error);
    fs::rename(entry.path(), path_ / name, error);
    if (error) note_failure(name.string(), error.message());
  }
}

void ResultsFolder::note_failure(const std::string& file, const std::string& error) {
  if (failed_.empty()) {
    first_error_ = error;
    first_failed_ = path_ + "/" + file;
  }
  failed_.insert(file);
}

void ResultsFolder::require_complete() const {
  if (!failed_.empty()) refuse_store(first_failed_, first_error_);
}

void ResultsFolder::keep() {
  if (path_.empty() || kept_) return;
  kept_ = true;
  // The link is a convenience. A file system may have no links, and a user's own file stays.
  std::error_code error;
  const fs::path latest = store_ / "latest";
  if (fs::is_symlink(latest, error)) fs::remove(latest, error);
  fs::create_directory_symlink(fs::path(path_).lexically_relative(store_), latest, error);
}

}  // namespace ordain::programs
