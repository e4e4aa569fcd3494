#include "tools/files/history_files.h"

#include <sys/stat.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <string_view>

namespace ordain {
namespace {

namespace fs = std::filesystem;

bool has_history_ending(std::string name) {
  for (char& c : name) c = c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
  if (name.ends_with(".gz")) name.resize(name.size() - 3);
  for (const char* ending : {".edn", ".json", ".ndjson", ".jsonl", ".log", ".txt"}) {
    if (name.ends_with(ending)) return true;
  }
  return false;
}

// Returns the first of the candidates that is among the sorted names, or "".
std::string first_present(const std::vector<std::string>& names,
                          std::initializer_list<const char*> candidates) {
  for (const char* name : candidates) {
    if (std::binary_search(names.begin(), names.end(), std::string_view(name))) return name;
  }
  return "";
}

// Returns whether `ordain test` wrote these sorted names. The nodes' logs come first.
bool is_folder_of_own_test(const std::vector<std::string>& names) {
  return !first_present(names, {"node-logs"}).empty() &&
         (names.size() == 1 || !first_present(names, {"results.json"}).empty());
}

// Whether a file in a test of Jepsen or Ordain is a history of its own. Most are logs, results, or
// the test's history in another format.
bool is_further_history(const fs::path& path, bool beside_history) {
  const std::string name = path.filename().string();
  if (name == "results.edn" || name == "results.json" || name == "scenario.json" ||
      name.ends_with(".log") || name.ends_with(".txt"))
    return false;
  if (name.starts_with("history.")) return !beside_history;
  std::string start(4096, '\0');
  std::ifstream(path, std::ios::binary)
      .read(start.data(), static_cast<std::streamsize>(start.size()));
  return start.find(":invoke") != std::string::npos ||
         start.find("\"invoke\"") != std::string::npos;
}

bool is_redirected_output(const fs::path& path) {
  struct stat file = {}, stream = {};
  if (::stat(path.c_str(), &file) != 0) return false;
  for (const int descriptor : {1, 2}) {
    if (::fstat(descriptor, &stream) != 0) continue;
    if (stream.st_dev == file.st_dev && stream.st_ino == file.st_ino) return true;
  }
  return false;
}

// `independent` is the subfolder in which Jepsen repeats a test's history, divided by key.
enum class FolderKind : unsigned char { plain, jepsen_test, independent };

void add_histories_below(const fs::path& folder, FolderKind kind, HistoryFiles& out) {
  std::error_code error;
  std::vector<std::string> names;
  for (fs::directory_iterator entry(folder, error); !error && entry != fs::directory_iterator();
       entry.increment(error)) {
    names.push_back(entry->path().filename().string());
  }
  if (error && kind != FolderKind::plain) {  // such as the logs of a node
    ++out.skipped;
    return;
  }
  if (error) {
    out.files.push_back(
        {folder.string(), Problem{"", "the folder cannot be read: " + error.message(), "", ""}});
    return;
  }
  std::sort(names.begin(), names.end());
  const std::string history =
      first_present(names, {"history.edn", "history.edn.gz", "history.txt", "jepsen.log"});
  if (history.empty() && is_folder_of_own_test(names)) {
    out.files.push_back(
        {folder.string(), Problem{"", "this test was stopped before it saved a history", "", ""}});
    return;
  }
  const bool is_test =
      !history.empty() &&
      !first_present(names, {"results.edn", "test.jepsen", "test.fressian", "node-logs"}).empty();
  if (is_test && kind == FolderKind::plain) kind = FolderKind::jepsen_test;
  const auto is_history = [&](const std::string& name) {
    if (kind == FolderKind::independent || !has_history_ending(name)) return false;
    return kind == FolderKind::plain || name == history ||
           is_further_history(folder / name, !history.empty());
  };
  for (const std::string& name : names) {
    if (name.starts_with('.')) continue;
    const fs::path path = folder / name;
    const fs::file_status status = fs::status(path, error);
    if (fs::is_directory(status)) {
      const FolderKind below = is_test && name == "independent" ? FolderKind::independent : kind;
      if (!fs::is_symlink(path, error)) add_histories_below(path, below, out);
    } else if (!fs::is_other(status) && is_history(name) &&
               !is_redirected_output(path)) {  // a pipe would block
      out.files.push_back({path.string()});
    } else {
      ++out.skipped;
    }
  }
}

}  // namespace

bool is_history_folder(const std::string& argument) {
  std::error_code error;
  return argument != "-" && fs::is_directory(argument, error);
}

HistoryFiles find_history_files(const std::vector<std::string>& arguments) {
  HistoryFiles out;
  for (const std::string& argument : arguments) {
    if (!is_history_folder(argument)) {
      out.files.push_back({argument});
      continue;
    }
    const size_t before = out.files.size();
    add_histories_below(argument, FolderKind::plain, out);
    if (out.files.size() > before) continue;
    out.files.push_back(
        {argument, Problem{"", "this directory holds no history",
                           "expected extensions: .edn, .json, .ndjson, .jsonl, .log, .txt",
                           "name other files explicitly"}});
  }
  return out;
}

}  // namespace ordain
