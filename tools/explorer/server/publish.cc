#include "tools/explorer/server/publish.h"

#include <algorithm>
#include <fstream>
#include <map>

#include "sim/base/error.h"
#include "tools/explorer/server/course.h"
#include "tools/explorer/server/shelf.h"
#include "tools/files/own_files.h"

namespace ordain::explorer {
namespace {

namespace fs = std::filesystem;

constexpr const char* kModule = "ordain_core.bin";

// A browser does not load modules from disk, but it runs a classic script. The script has a file
// of its own, because a web host may forbid inline scripts.
constexpr const char* kFromDiskElement = "<script src=\"from_disk.js\"></script>\n";
constexpr const char* kFromDiskScript =
    "if (location.protocol === 'file:')\n"
    "  location.replace('course.html' + location.search + location.hash);\n";

void write(const fs::path& path, const std::string& text, const Warn& warn) {
  if (path.has_parent_path()) fs::create_directories(path.parent_path());
  write_own_file("--write", path, text, warn);
}

std::string contents_of(const fs::path& path) {
  std::ifstream file(path, std::ios::binary);
  if (!file) throw InputError(path.string(), Problem{"", "the file cannot be read", "", ""});
  return {std::istreambuf_iterator<char>(file), {}};
}

// Leaves the permissions behind, because the installed page may be read-only.
std::map<fs::path, std::string> contents_below(const fs::path& from) {
  std::map<fs::path, std::string> out;
  for (const fs::directory_entry& entry : fs::recursive_directory_iterator(from)) {
    if (!entry.is_regular_file()) continue;
    out[entry.path().lexically_relative(from)] = contents_of(entry.path());
  }
  return out;
}

bool names_one_file(const fs::path& target) {
  std::string extension = target.extension().string();
  std::transform(extension.begin(), extension.end(), extension.begin(), [](char c) {
    return c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
  });
  return (extension == ".html" || extension == ".htm") && !fs::is_directory(target);
}

void write_one_file(const fs::path& page, const Course& course, const fs::path& target,
                    const Warn& warn) {
  if (fs::exists(target) && !(fs::is_regular_file(target) && fs::is_empty(target)) &&
      !(fs::is_regular_file(target) && is_course_page(contents_of(target)))) {
    throw InputError("--write", Problem{"", target.string() + " exists and is not a course", "",
                                        "choose another name, or remove the file"});
  }
  check_complete(course);
  write(target, course_page(contents_of(page / kEmptyPage), course), warn);
}

void write_folder(const fs::path& page, const Course& course, const fs::path& target,
                  const Warn& warn) {
  if (fs::exists(target) && !fs::is_empty(target) && !fs::exists(target / kModule)) {
    throw InputError("--write", Problem{"", target.string() + " contains other files",
                                        "a new or empty folder", ""});
  }
  std::map<fs::path, std::string> files = contents_below(page);
  for (const auto& [file, text] : course.files) files[fs::path("scenarios") / file] = text;
  files["scenarios/index.json"] = course.index;
  if (files.contains(kEmptyPage)) {
    files[kCoursePage] = course_page(files[kEmptyPage], course);
    files["from_disk.js"] = kFromDiskScript;
    files["index.html"] = with_in_head(files["index.html"], kFromDiskElement);
  }
  for (const auto& [file, text] : files) write(target / file, text, warn);
}

}  // namespace

size_t publish(const fs::path& page, const fs::path& scenarios, const fs::path& target,
               const Warn& warn) {
  Shelf shelf(scenarios);
  Course course = read_course(shelf);  // before there are more files, if the target lies inside
  const size_t files = course.files.size();
  list_lessons(course);
  try {
    (names_one_file(target) ? write_one_file : write_folder)(page, course, target, warn);
  } catch (const fs::filesystem_error& trouble) {
    throw InputError("--write", Problem{"", trouble.what(), "", ""});
  }
  return files;
}

}  // namespace ordain::explorer
