#include "tools/programs/grader/class/class_download.h"

#include <algorithm>
#include <filesystem>
#include <set>

#include "sim/base/strings.h"
#include "sim/base/utf8.h"
#include "tools/files/path_claims.h"
#include "tools/process/lies_in.h"
#include "tools/programs/grader/class/course_names.h"
#include "tools/programs/grader/lab/bundled_labs.h"

namespace ordain::grader {
namespace {

namespace fs = std::filesystem;

struct FolderListing {
  fs::path folder;
  std::vector<ClassEntry> entries{}, left_out{};
  std::error_code error{};

  bool is_download() const {
    const auto is_known = [](const ClassEntry& entry) {
      return entry.reading() != nullptr || !entry.login().empty();
    };
    return 2 * std::ranges::count_if(entries, is_known) > std::ssize(entries);
  }

  // Canvas names only files.
  bool may_wrap_class() const {
    std::error_code ignored;
    if (entries.size() != 1 || fs::is_symlink(entries.front().path, ignored)) return false;
    const CourseName* name = entries.front().reading();
    return !is_download() || (name != nullptr && name->is_of_canvas() &&
                              entries.front().kind == ClassEntry::Kind::folder);
  }
};

class DownloadReader {
 public:
  DownloadReader(const Lab& lab, const std::vector<std::string>& own, const GradeOptions& options)
      : lab_(lab), languages_(lab_files(lab)), options_(options) {
    for (const std::string& path : own) {
      if (!path.empty()) own_.push_back(resolved_path(path));
    }
  }

  ClassDownload read(const std::string& path) {
    const auto refuse = [&](const std::string& why) {
      throw InputError("--class " + path,
                       Problem{"", why, "",
                               "name a course system's download, or a folder with one folder, "
                               "archive or file for each student; --submission grades one"});
    };
    std::error_code ignored;
    const bool is_archive = fs::is_regular_file(path, ignored);
    if (const std::string why = is_archive ? unpack(path) : ""; !why.empty()) refuse(why);
    out_.place = path;
    FolderListing listing =
        find_class(list(resolved_path(is_archive ? out_.unpacked->folder() : path)));
    if (listing.error) refuse(listing.error.message());
    if (listing.entries.empty()) refuse("the folder has no submissions");
    note_left_out(listing);
    note_problems(listing);
    out_.entries = std::move(listing.entries);
    return std::move(out_);
  }

 private:
  std::string unpack(const fs::path& archive) {
    out_.unpacked = std::make_unique<Workspace>(options_.user, options_.control.stop);
    return unpack_archive(archive, *out_.unpacked, damaged_);
  }

  FolderListing list(const fs::path& folder) const {
    FolderListing out{folder};
    std::vector<std::string> names;
    for (fs::directory_iterator each(folder, out.error), end; !out.error && each != end;
         each.increment(out.error)) {
      const std::string name = each->path().filename();
      const fs::path real = resolved_path(*each);
      if (std::any_of(own_.begin(), own_.end(), [&](auto& own) { return lies_in(real, own); }) ||
          is_clutter(name)) {
        continue;
      }
      names.push_back(name);
    }
    std::sort(names.begin(), names.end());
    std::vector<Readings> readings = read_course_names(names);
    for (size_t i = 0; i < names.size(); ++i) {
      const fs::path path = folder / names[i];
      const ClassEntry::Kind kind = kind_of(path);
      const bool is_table =
          kind != ClassEntry::Kind::folder && lower_case(path.extension()) == ".csv";
      const bool is_left_out = readings[i].empty() && (names[i].starts_with('.') || is_table);
      (is_left_out ? out.left_out : out.entries).push_back({path, kind, std::move(readings[i])});
    }
    return out;
  }

  // Descends through folders, and one archive, that only wrap the class.
  FolderListing find_class(FolderListing outer) {
    constexpr int kMostWrappers = 8;
    FolderListing inner = outer;
    fs::path place = out_.place;
    for (int i = 0; i < kMostWrappers && inner.may_wrap_class(); ++i) {
      fs::path only = inner.entries.front().path;
      place /= only.filename();
      if (!out_.unpacked && is_archive_name(only) && fs::is_regular_file(only, inner.error) &&
          unpack(only).empty()) {
        only = out_.unpacked->folder();
      }
      inner = list(only);
      if (inner.may_wrap_class() || (!inner.is_download() && !has_several_students(inner)))
        continue;
      out_.place = place;
      return inner;
    }
    return outer;
  }

  ClassEntry::Kind kind_of(const fs::path& path) const {
    if (std::error_code ignored; fs::is_directory(path, ignored)) return ClassEntry::Kind::folder;
    if (is_archive_name(path)) return ClassEntry::Kind::archive;
    const std::string name = lower_case(path.filename());
    const auto has_it = [&](const LabFiles& each) {
      return each.language->is_source_or_header(name);
    };
    const bool is_source =
        lab_.runs_program() ? std::ranges::any_of(languages_, has_it) : name.ends_with(".json");
    return is_source ? ClassEntry::Kind::source : ClassEntry::Kind::other;
  }

  // Tells the folder of a class from that of one student, whose entries have a project's names.
  // A few such names, as of a test student or the skeleton, may be in a class too.
  bool has_several_students(const FolderListing& listing) const {
    std::vector<std::string> projects{"lab",  "hw",  "part",   "src",     "main",
                                      "test", "old", "backup", "answers", "tests"};
    projects.push_back(lab_.name);
    for (const BundledLab& each : bundled_labs()) projects.push_back(each.name);
    for (const fs::path file : student_files(lab_)) projects.push_back(lower_case(file.stem()));
    const std::vector<std::string> files = student_files(lab_);
    std::error_code ignored;
    const auto has_work = [&](const fs::path& folder) {
      return std::ranges::any_of(
          files, [&](const auto& file) { return fs::exists(folder / file, ignored); });
    };
    constexpr size_t kLongestNumber = 4, kStudentsPerPart = 3;
    const bool has_own_work = has_work(listing.folder);
    size_t students = 0, parts = 0;
    for (const ClassEntry& entry : listing.entries) {
      const std::string name = lower_case(entry.stem());
      const std::string_view word = without_blanks(name, "0123456789 ()-_");
      if (is_listed(word, projects) && name.size() <= word.size() + kLongestNumber) {
        ++parts;
      } else if (entry.kind != ClassEntry::Kind::other && !entry.name().ends_with(".json") &&
                 (!has_own_work || entry.kind == ClassEntry::Kind::archive ||
                  has_work(entry.path))) {
        ++students;
      }
    }
    return students > 1 && students >= kStudentsPerPart * parts &&
           !has_work(listing.folder / "src") && !fs::exists(listing.folder / ".git", ignored);
  }

  void note_left_out(const FolderListing& listing) {
    std::vector<std::string> names;
    for (const ClassEntry& entry : listing.left_out) {
      names.push_back(entry.name());
      if (entry.kind == ClassEntry::Kind::source || entry.kind == ClassEntry::Kind::archive) {
        out_.hidden.push_back(to_valid_utf8(entry.name()));
      }
    }
    if (names.empty()) return;
    options_.control.warn({"hidden entries and tables are not graded: " + listed_files(names)});
  }

  void note_problems(FolderListing& listing) const {
    std::map<fs::path, std::string> by_entry;
    for (const auto& [path, why] : damaged_) {
      const fs::path inner = fs::path(path).lexically_relative(listing.folder);
      by_entry[*inner.begin()] = listed_files({inner.string()}) + " was not read: " + why;
    }
    for (ClassEntry& entry : listing.entries) {
      entry.problem = by_entry[entry.name()];
      if (std::error_code ignored; fs::is_symlink(entry.path, ignored))
        entry.problem = "it is a symbolic link, which may lead to someone else's work";
      const bool is_of_moodle = entry.reading() != nullptr && !entry.reading()->is_of_canvas();
      if (!is_of_moodle && has_several_ids(list(entry.path)))
        entry.problem = "it is a whole class; name it in --class";
    }
  }

  static bool has_several_ids(const FolderListing& listing) {
    std::set<std::string> ids;
    for (const ClassEntry& entry : listing.entries) {
      ids.insert(entry.reading() != nullptr ? entry.reading()->student : entry.login());
    }
    ids.erase("");
    return ids.size() > 1 && listing.is_download();
  }

  const Lab& lab_;
  std::vector<LabFiles> languages_;
  const GradeOptions& options_;
  std::vector<fs::path> own_;
  std::map<std::string, std::string> damaged_;
  ClassDownload out_;
};

}  // namespace

std::string ClassDownload::system() const {
  for (const ClassEntry& entry : entries) {
    if (entry.reading() != nullptr) return entry.reading()->system;
    if (!entry.login().empty()) return "GitHub Classroom";
  }
  return "";
}

ClassDownload read_class_download(const Lab& lab, const std::string& path,
                                  const std::vector<std::string>& own,
                                  const GradeOptions& options) {
  return DownloadReader(lab, own, options).read(path);
}

}  // namespace ordain::grader
