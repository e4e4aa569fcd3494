#include "tools/programs/grader/submission/upload.h"

#include <algorithm>
#include <cctype>
#include <filesystem>
#include <set>
#include <sstream>

#include "sim/base/strings.h"
#include "sim/base/utf8.h"
#include "sim/run/export/event_text.h"
#include "tools/process/file_text.h"

namespace ordain::grader {
namespace {

namespace fs = std::filesystem;

constexpr uint64_t kLargestSource = 4 << 20, kLargestUpload = 64 << 20;
constexpr size_t kMostSources = 5'000, kMostEntries = 200'000, kMostArchives = 20;
constexpr size_t kLongestPath = 1'000, kLongestName = 255;
// The unpacker refuses the last three, but the teacher then learns why.
constexpr const char* kArchiveExtensions =
    ".zip .tar .tgz .gz .bz2 .tbz .tbz2 .xz .txz .zst .rar .7z";
constexpr const char* kClutter =
    "__MACOSX __pycache__ site-packages node_modules CMakeFiles Thumbs.db desktop.ini "
    "submission_metadata.yml .DS_Store .idea .vscode .venv .mypy_cache .pytest_cache";
constexpr const char* kDataExtensions = ".json .txt .csv .toml .yaml .yml .ini .cfg .sql .inc";

std::string source_extensions(const Lab& lab) {
  std::string out = kDataExtensions;
  for (const Language& each : languages()) {
    out += " " + join(each.sources, " ") + " " + join(each.headers, " ");
  }
  for (const fs::path path : lab.student_files) out += " " + path.extension().string();
  return out;
}

bool is_word_of(const std::string& list, const std::string& word) {
  return !word.empty() && (" " + list + " ").find(" " + word + " ") != std::string::npos;
}

// Drops "/", "." and "..", so that the path stays inside any folder. Returns "" if it is too long.
fs::path confined_path(const std::string& path) {
  fs::path out;
  if (path.size() > kLongestPath) return out;
  for (const fs::path& part : fs::path(path).relative_path()) {
    if (part.string().size() > kLongestName) return {};
    if (!part.empty() && part != "." && part != "..") out /= part;
  }
  return out;
}

std::vector<std::string> unpacker_arguments(const std::string& sources) {
  return {sources, kArchiveExtensions, kClutter, std::to_string(kLargestSource),
          std::to_string(kLargestUpload)};
}

class UploadReader {
 public:
  UploadReader(const Lab& lab, const Workspace& workspace)
      : workspace_(workspace), sources_(source_extensions(lab)) {}

  Upload read(const std::vector<UploadPart>& parts) {
    for (const auto& [path, name] : parts) {
      std::error_code ignored;
      const fs::file_status status = fs::status(path, ignored);
      if (!name.empty()) {
        add_entry(path, name, status);
      } else if (fs::is_directory(status)) {
        add_folder(path, "");
      } else {
        add_file(path, fs::path(path).filename(), status);
      }
    }
    if (is_too_large()) return {{}, {"the submission has too many files, or too large ones"}};
    return std::move(out_);
  }

 private:
  bool is_too_large() const {
    return bytes_ > kLargestUpload || entries_ > kMostEntries || archives_ > kMostArchives ||
           out_.files.size() > kMostSources;
  }

  void skip(const std::string& name, const std::string& why) {
    out_.skipped.push_back(shortened(to_valid_utf8(name), 80) + " was not read: " + why);
  }

  void add_folder(const fs::path& folder, const std::string& prefix) {
    std::set<std::string> names;
    std::error_code error;
    for (fs::directory_iterator each(folder, error), end; !error && each != end && !is_too_large();
         each.increment(error), ++entries_) {
      names.insert(each->path().filename());
    }
    if (error) skip(prefix.empty() ? "the folder" : prefix, error.message());
    for (const std::string& name : names) {
      if (is_clutter(name) || is_too_large() || prefix.size() > kLongestPath) continue;
      add_entry(folder / name, prefix + name, fs::symlink_status(folder / name, error));
    }
  }

  bool is_source(const std::string& name) const {
    return is_word_of(sources_, lower_case(fs::path(name).extension()));
  }

  void add_entry(const fs::path& path, const std::string& name, const fs::file_status& status) {
    if (!fs::path(name).filename().string().starts_with('.')) {
      if (fs::is_directory(status)) return add_folder(path, name + "/");
      if (is_source(name) || is_archive_name(name)) return add_file(path, name, status);
    }
    out_.unread.push_back(name);
  }

  void add_file(const fs::path& path, const std::string& name, const fs::file_status& status) {
    if (!fs::is_regular_file(status)) return skip(name, "it is not a regular file");
    if (!is_source(name)) return add_archive(path, name);
    try {
      add_text(name, read_bytes(path, kLargestSource));
    } catch (const InputError& error) {
      skip(name, error.problems().front().message);
    }
  }

  void add_archive(const fs::path& path, const std::string& name) {
    ++archives_;
    const ToolResult result =
        workspace_.run_script("unpack.py", unpacker_arguments(sources_), path);
    if (result.end != ToolResult::End::succeeded) {
      return skip(name, shortened(script_error(result), 200));
    }
    std::istringstream records(result.output);
    for (std::string inner, size, why; std::getline(records, inner, '\0') &&
                                       std::getline(records, size, '\0') &&
                                       std::getline(records, why, '\0');) {
      std::string text(std::min(parse_u64(size).value_or(0), kLargestSource), '\0');
      records.read(text.data(), static_cast<std::streamsize>(text.size()));
      if (!why.empty()) {
        skip(name + inner, why);
      } else if (is_source(inner) && inner.find("/.") == inner.npos) {
        add_text(name + inner, text);
      } else {
        out_.unread.push_back(name + inner);
      }
    }
  }

  void add_text(const std::string& name, const std::string& bytes) {
    fs::path path = confined_path(to_valid_utf8(name));
    if (path.empty()) return skip(name, "its path is too long");
    bytes_ += bytes.size();
    std::string text;
    try {
      text = decode_text(bytes, name);
    } catch (const InputError&) {  // the compiler decides, since a file may declare its encoding
      text = bytes;
    }
    // The grader looks for sources and answers in lower case, but a program opens its own data.
    const std::string own = path, extension = lower_case(path.extension());
    const std::string usual = path.replace_extension(extension);
    if (out_.files.contains(usual) && out_.files[usual] != text) out_.replaced.push_back(usual);
    if (is_word_of(kDataExtensions, extension)) out_.files[own] = text;
    out_.files[usual] = std::move(text);
  }

  const Workspace& workspace_;
  std::string sources_;
  Upload out_;
  uint64_t bytes_ = 0, entries_ = 0, archives_ = 0;
};

}  // namespace

Upload read_upload(const Lab& lab, const std::vector<UploadPart>& parts,
                   const Workspace& workspace) {
  return UploadReader(lab, workspace).read(parts);
}

std::string unpack_archive(const std::string& path, const Workspace& workspace,
                           std::map<std::string, std::string>& damaged) {
  std::vector<std::string> arguments = unpacker_arguments("");
  arguments.emplace_back("extract");
  const ToolResult result = workspace.run_script("unpack.py", std::move(arguments), path);
  workspace.lock_out_user();
  if (result.end != ToolResult::End::succeeded) {
    return "the archive was not read: " + single_line(script_error(result));
  }
  std::istringstream records(result.output);
  for (std::string file, why;
       std::getline(records, file, '\0') && std::getline(records, why, '\0');) {
    damaged[workspace.folder() + "/" + file] = why;
  }
  return "";
}

bool is_archive_name(const std::string& name) {
  return is_word_of(kArchiveExtensions, lower_case(fs::path(name).extension()));
}

std::string listed_files(std::vector<std::string> paths) {
  constexpr size_t kMostListed = 10;
  const size_t more = paths.size() - std::min(paths.size(), kMostListed);
  std::sort(paths.begin(), paths.end());
  paths.resize(paths.size() - more);
  for (std::string& path : paths) path = shortened(single_line(to_valid_utf8(path)), 80);
  return join(paths, ", ") + (more == 0 ? "" : " and " + std::to_string(more) + " more");
}

bool is_clutter(const std::string& name) {
  return name.starts_with("._") || name.starts_with(".git") || is_word_of(kClutter, name);
}

}  // namespace ordain::grader
