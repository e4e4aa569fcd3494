#include "tools/programs/grader/upload.h"

#include <algorithm>
#include <cctype>
#include <filesystem>
#include <set>
#include <sstream>

#include "sim/base/strings.h"
#include "sim/base/utf8.h"
#include "tools/process/file_text.h"
#include "tools/programs/grader/bundled_labs.h"

namespace ordain::grader {
namespace {

namespace fs = std::filesystem;

constexpr uint64_t kLargestSource = 4 << 20, kLargestUpload = 64 << 20;
constexpr size_t kMostSources = 5'000, kMostEntries = 200'000, kMostArchives = 20;
constexpr size_t kLongestPath = 1'000, kLongestName = 255;
// The unpacker refuses the last two, but the teacher then learns why.
constexpr const char* kArchiveExtensions = ".zip .tar .tgz .gz .bz2 .tbz2 .xz .txz .rar .7z";
constexpr const char* kClutter =
    "__MACOSX __pycache__ site-packages node_modules CMakeFiles Thumbs.db desktop.ini "
    "submission_metadata.yml";

std::string source_extensions(const Lab& lab) {
  std::string out = ".json .txt .csv .toml .yaml .yml .ini .cfg .sql .inc";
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

class UploadReader {
 public:
  UploadReader(const Lab& lab, const Workspace& workspace)
      : workspace_(workspace), sources_(source_extensions(lab)) {}

  Upload read(const fs::path& path) {
    std::error_code ignored;
    fs::is_directory(path, ignored) ? add_folder(path, "")
                                    : add_file(path, path.filename(), fs::status(path, ignored));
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
      const fs::file_status status = fs::symlink_status(folder / name, error);
      if (fs::is_directory(status)) {
        add_folder(folder / name, prefix + name + "/");
      } else if (is_word_of(sources_ + " " + kArchiveExtensions,
                            lower_case(fs::path(name).extension()))) {
        add_file(folder / name, prefix + name, status);
      }
    }
  }

  void add_file(const fs::path& path, const std::string& name, const fs::file_status& status) {
    if (!fs::is_regular_file(status)) return skip(name, "it is not a regular file");
    if (!is_word_of(sources_, lower_case(fs::path(name).extension())))
      return add_archive(path, name);
    try {
      add_text(name, read_bytes(path, kLargestSource));
    } catch (const InputError& error) {
      skip(name, error.problems().front().message);
    }
  }

  void add_archive(const fs::path& path, const std::string& name) {
    ++archives_;
    const std::string script = embedded_folder("programs/grader/scripts").at(0).text;
    const ToolResult result =
        workspace_.run({"python3", "-I", "-Wignore", "-c", script, sources_, kArchiveExtensions,
                        kClutter, std::to_string(kLargestSource), std::to_string(kLargestUpload)},
                       path);
    if (result.end == ToolResult::End::missing) return skip(name, "archives need python3");
    if (result.end == ToolResult::End::stopped) return skip(name, "unpacking did not finish");
    if (result.end == ToolResult::End::failed) {
      return skip(name, shortened(std::string(trim_white_space(result.output)), 200));
    }
    std::istringstream records(result.output);
    for (std::string inner, size, why; std::getline(records, inner, '\0') &&
                                       std::getline(records, size, '\0') &&
                                       std::getline(records, why, '\0');) {
      std::string text(std::min(parse_u64(size).value_or(0), kLargestSource), '\0');
      records.read(text.data(), static_cast<std::streamsize>(text.size()));
      why.empty() ? add_text(name + inner, text) : skip(name + inner, why);
    }
  }

  void add_text(const std::string& name, const std::string& bytes) {
    fs::path path = confined_path(to_valid_utf8(name));
    if (path.empty()) return skip(name, "its path is too long");
    bytes_ += bytes.size();
    std::string& text = out_.files[path.replace_extension(lower_case(path.extension()))];
    try {
      text = decode_text(bytes, name);
    } catch (const InputError&) {  // the compiler decides, since a file may declare its encoding
      text = bytes;
    }
  }

  const Workspace& workspace_;
  std::string sources_;
  Upload out_;
  uint64_t bytes_ = 0, entries_ = 0, archives_ = 0;
};

}  // namespace

Upload read_upload(const Lab& lab, const std::string& path, const Workspace& workspace) {
  return UploadReader(lab, workspace).read(path);
}

bool is_clutter(const std::string& name) {
  return name.starts_with('.') || is_word_of(kClutter, name);
}

}  // namespace ordain::grader
