#include "tools/files/input_files.h"

#include <algorithm>

#include "sim/base/error.h"
#include "sim/base/text.h"
#include "sim/base/text_encoding.h"
#include "sim/base/utf8.h"
#include "tools/files/input_origins.h"
#include "tools/files/path_claims.h"
#include "tools/files/read_file.h"
#include "tools/process/file_text.h"
#include "tools/process/lies_in.h"

namespace ordain {
namespace {

namespace fs = std::filesystem;

constexpr size_t kMostEntries = 200'000;  // looked at in a folder
constexpr const char* kElsewhere = "use a path relative to that folder, or --input NAME=PATH";

enum class HiddenFiles : uint8_t { skip, keep };

// Dot files, and the files that Hadoop, Spark, Windows, Office and macOS leave beside the data.
bool is_hidden_name(const std::string& name) {
  for (const char* start : {".", "~$", "_started_", "_committed_"}) {
    if (name.starts_with(start)) return true;
  }
  for (const char* whole : {"_SUCCESS", "_temporary", "_logs", "_metadata", "_common_metadata",
                            "Thumbs.db", "desktop.ini", "__MACOSX"}) {
    if (name == whole) return true;
  }
  return false;
}

// As in a shell, a pattern finds hidden files if it spells out their dot.
HiddenFiles hidden_files_for(std::string_view pattern, Decoding decoding) {
  const bool spelled = pattern.starts_with('.') || pattern.find("/.") != pattern.npos;
  return spelled || decoding == Decoding::none ? HiddenFiles::keep : HiddenFiles::skip;
}

// Single empty files among others are fine: a job leaves them as parts of its output.
bool has_no_text(const Input& input, size_t from, Decoding decoding) {
  return decoding == Decoding::text &&
         std::all_of(input.begin() + static_cast<std::ptrdiff_t>(from), input.end(),
                     [](const InputFile& file) {
                       return file.contents.view().find_first_not_of(" \t\n") == std::string::npos;
                     });
}

// Every regular file below the folder, by its path from there, sorted; links to folders are not
// followed, nor are folders entered that lie too deep for the pattern.
std::vector<std::string> files_below(const fs::path& folder, HiddenFiles hidden,
                                     std::string_view pattern = "**") {
  const bool any_depth = pattern.find("**") != pattern.npos;
  const auto depth = std::count(pattern.begin(), pattern.end(), '/');
  std::vector<std::string> out;
  std::error_code error;
  fs::recursive_directory_iterator entry(folder, fs::directory_options::skip_permission_denied,
                                         error);
  for (size_t seen = 0; !error && entry != fs::recursive_directory_iterator();
       entry.increment(error)) {
    if (++seen > kMostEntries) {
      throw InputError(folder.string(), {"", "there are too many files below this folder",
                                         "at most " + std::to_string(kMostEntries), ""});
    }
    std::error_code none;
    if (hidden == HiddenFiles::skip && is_hidden_name(entry->path().filename().string())) {
      entry.disable_recursion_pending();
    } else if (entry->is_regular_file(none)) {
      out.push_back(entry->path().lexically_relative(folder).generic_string());
    } else if (!any_depth && entry.depth() >= depth) {
      entry.disable_recursion_pending();
    }
  }
  if (pattern != "**")
    std::erase_if(out, [&](const std::string& file) { return !matches_pattern(file, pattern); });
  std::sort(out.begin(), out.end());
  return out;
}

// Where in the text a match of the pattern so far may end.
using Ends = std::vector<bool>;

Ends after_any(const Ends& ends, std::string_view text, bool over_folders) {
  Ends out = ends;
  for (size_t i = 0; i < text.size(); ++i) {
    if (out[i] && (over_folders || text[i] != '/')) out[i + 1] = true;
  }
  return out;
}

// Nothing, or anything that ends with a slash.
Ends after_folders(const Ends& ends, std::string_view text) {
  Ends out = ends;
  bool begun = false;
  for (size_t i = 0; i < text.size(); ++i) {
    begun = begun || ends[i];
    if (begun && text[i] == '/') out[i + 1] = true;
  }
  return out;
}

Ends after_one(const Ends& ends, std::string_view text, char wanted) {
  Ends out(ends.size());
  for (size_t i = 0; i < text.size(); ++i) {
    out[i + 1] = ends[i] && (wanted == '?' ? text[i] != '/' : text[i] == wanted);
  }
  return out;
}

}  // namespace

bool is_path_inside(const fs::path& path) {
  return !path.empty() && !path.is_absolute() &&
         std::find(path.begin(), path.end(), "..") == path.end();
}

bool leads_out(const fs::path& folder, const fs::path& file) {
  std::error_code error;
  const fs::path real = fs::weakly_canonical(file, error);
  if (error) return true;
  const fs::path root = fs::canonical(folder, error);
  return error || !lies_in(root, real);
}

bool matches_pattern(std::string_view path, std::string_view pattern) {
  Ends ends(path.size() + 1);
  ends[0] = true;
  while (!pattern.empty()) {
    size_t taken = 1;
    if (pattern.starts_with("**/")) {
      ends = after_folders(ends, path);
      taken = 3;
    } else if (pattern.starts_with("**")) {
      ends = after_any(ends, path, true);
      taken = 2;
    } else if (pattern.front() == '*') {
      ends = after_any(ends, path, false);
    } else {
      ends = after_one(ends, path, pattern.front());
    }
    pattern.remove_prefix(taken);
  }
  return ends.back();
}

std::string read_input_file(const std::string& path, uint64_t limit, Decoding decoding) {
  if (decoding == Decoding::none) return read_file(path, limit);
  std::string text = read_text_file(path, limit);
  if (!text.empty() && text.back() != '\n') text += '\n';
  return text;
}

InputFiles::InputFiles(const std::string& scenario, const std::vector<std::string>& typed,
                       Decoding decoding)
    : folder_(fs::path(scenario).parent_path()), room_(kMostInputBytes), decoding_(decoding) {
  if (folder_.empty() || is_stream(scenario)) folder_ = ".";
  for (const std::string& one : typed) {
    const size_t equals = one.find('=');
    if (equals == std::string::npos || equals == 0 || equals + 1 == one.size()) {
      throw InputError("--input",
                       Problem{"", "\"" + one + "\" names no file",
                               "expected NAME=PATH, such as text=/usr/share/dict/words", ""});
    }
    typed_.push_back({one.substr(0, equals), one.substr(equals + 1)});
  }
}

void InputFiles::read(const fs::path& path, std::string name, Input& out) {
  name = to_valid_utf8(name);  // as a saved run will have it
  out.push_back({std::move(name), Bytes(read_input_file(path.string(), room_, decoding_))});
  note_origin(out.back().contents, path.string());
  room_ -= std::min(room_, out.back().contents.size());
  if (kMostInputBytes - room_ > memory_for_files()) {
    throw InputError(path.string(), Problem{"", "with this file the inputs are too large",
                                            "at most " + std::to_string(memory_for_files()) +
                                                " bytes, half of the available memory",
                                            ""});
  }
}

std::shared_ptr<const Input> InputFiles::given(const std::string& name) {
  Input out;
  bool any = false;
  for (const Typed& typed : typed_) {
    if (typed.name != name) continue;
    any = true;
    std::error_code none;
    const size_t before = out.size();
    const bool folder = fs::is_directory(typed.path, none);
    const size_t wildcard = typed.path.find_first_of("*?");
    if (wildcard != std::string::npos && !fs::exists(typed.path, none)) {
      const size_t start = typed.path.rfind('/', wildcard) + 1;
      const fs::path below = start == 0 ? "." : typed.path.substr(0, start);
      const std::string pattern = typed.path.substr(start);
      note_input_folder(below, pattern);
      for (const std::string& file :
           files_below(below, hidden_files_for(pattern, decoding_), pattern)) {
        read(below / file, file, out);
      }
      if (out.size() == before)
        throw InputError(typed.path, Problem{"", "no file matches this pattern", "", ""});
    } else if (folder) {
      note_input_folder(typed.path);
      for (const std::string& file : files_below(typed.path, hidden_files_for("", decoding_))) {
        read(fs::path(typed.path) / file, file, out);
      }
    } else {
      read(typed.path, fs::path(typed.path).filename().string(), out);
    }
    if (!has_no_text(out, before, decoding_)) continue;
    const char* what = !folder                ? "the file is empty"
                       : out.size() == before ? "the folder is empty or holds only hidden files"
                                              : "all files in the folder are empty";
    throw InputError(typed.path, Problem{"", what, "the input \"" + name + "\" needs text", ""});
  }
  return any ? std::make_shared<const Input>(std::move(out)) : nullptr;
}

Input InputFiles::find(const std::string& pattern, Problem& problem) {
  if (!is_path_inside(pattern)) {
    problem = {"", "\"" + pattern + "\" is not in the scenario's folder", kElsewhere, ""};
    return {};
  }
  std::error_code none;
  const std::string wanted = fs::is_directory(folder_ / pattern, none) ? pattern + "/**" : pattern;
  const size_t name = wanted.rfind('/', wanted.find_first_of("*?")) + 1;
  const fs::path below = folder_ / wanted.substr(0, name);
  std::vector<std::string> found;
  if (fs::is_regular_file(folder_ / wanted, none)) {
    found = {wanted.substr(name)};
  } else if (!leads_out(folder_, below)) {
    note_input_folder(below, wanted.substr(name));
    found =
        files_below(below, hidden_files_for(wanted.substr(name), decoding_), wanted.substr(name));
  }
  Input out;
  for (const std::string& file : found) {
    if (leads_out(folder_, below / file)) {
      problem = {"", "\"" + file + "\" is a link that leads out of the scenario's folder", "", ""};
      return {};
    }
    read(below / file, file, out);
  }
  if (out.empty()) {
    problem = {"", "there is no file \"" + pattern + "\" in the scenario's folder", kElsewhere, ""};
  } else if (has_no_text(out, 0, decoding_)) {
    problem = {"", "\"" + pattern + "\" is empty", "an input needs text", ""};
    return {};
  }
  return out;
}

void InputFiles::check_names(const Value& scenario) const {
  const Value* inputs = scenario.find("inputs");
  std::vector<std::string> names;
  if (inputs != nullptr) {
    for (const Key& key : inputs->keys) names.push_back(key.name);
  }
  for (const Typed& typed : typed_) {
    if (std::find(names.begin(), names.end(), typed.name) != names.end()) continue;
    throw InputError(
        "--input",
        Problem{"", "the scenario has no input \"" + typed.name + "\"",
                names.empty() ? "it has none" : "one of: " + join(names, ", "),
                names.empty() ? "`ordain run mapreduce --input FILE` counts a file's words"
                              : did_you_mean(typed.name, names)});
  }
}

}  // namespace ordain
