#include "tools/programs/grader/class_download.h"

#include <algorithm>
#include <filesystem>
#include <set>

#include "sim/base/strings.h"
#include "tools/files/path_claims.h"
#include "tools/files/warnings.h"
#include "tools/process/lies_in.h"
#include "tools/programs/grader/bundled_labs.h"
#include "tools/programs/grader/course_names.h"

namespace ordain::grader {
namespace {

namespace fs = std::filesystem;

bool is_folder_entry(const fs::path& path) {
  std::error_code ignored;
  return fs::is_directory(path, ignored);
}

// Returns "alice" for the folder alice, and for the files alice.py and alice.tar.gz.
std::string student_name(const fs::path& entry) {
  if (is_folder_entry(entry)) return entry.filename();
  return entry.stem().extension() == ".tar" ? entry.stem().stem() : entry.stem();
}

// GitHub Classroom clones into SLUG-submissions/SLUG-LOGIN. Returns "" for another path.
std::string github_login(const fs::path& entry) {
  constexpr std::string_view kEnd = "-submissions";
  const std::string folder = entry.parent_path().filename(), name = student_name(entry);
  if (!folder.ends_with(kEnd)) return "";
  const std::string prefix = folder.substr(0, folder.size() - kEnd.size() + 1);
  return name.starts_with(prefix) ? name.substr(prefix.size()) : "";
}

struct FolderListing {
  fs::path folder;
  std::set<fs::path> entries{};
  std::map<fs::path, CourseName> named{};  // by a course system
  std::vector<std::string> left_out{};
  std::error_code error{};

  bool is_download() const {
    size_t known = named.size();
    for (const fs::path& entry : entries) known += github_login(entry).empty() ? 0 : 1;
    return 2 * known > entries.size();
  }
};

// "lab_1_2025_ann.py" and "lab_1_2025_bob.py" are not from Canvas, which numbers each file.
bool repeats_file_id(const FolderListing& listing) {
  std::map<std::string, std::string> stems;  // equal for an archive and its unpacked folder
  for (const auto& [entry, name] : listing.named) {
    if (name.system != "Canvas" || name.upload == 0) continue;
    const std::string id = name.row_name() + "_" + std::to_string(name.upload);
    if (stems.emplace(id, student_name(entry)).first->second != student_name(entry)) return true;
  }
  return false;
}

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
    const FolderListing listing =
        find_class(list(resolved_path(is_archive ? out_.unpacked->folder() : path)));
    if (listing.error) refuse(listing.error.message());
    if (listing.entries.empty()) refuse("the folder has no submissions");
    if (!listing.left_out.empty()) {
      report_warning("hidden entries and tables are not graded: " + listed_files(listing.left_out));
    }
    add_members(listing);
    return std::move(out_);
  }

 private:
  std::string unpack(const fs::path& archive) {
    out_.unpacked = std::make_unique<Workspace>(options_.user, options_.control.stop);
    return unpack_archive(archive, *out_.unpacked);
  }

  FolderListing list(const fs::path& folder) const {
    FolderListing out{folder};
    for (fs::directory_iterator each(folder, out.error), end; !out.error && each != end;
         each.increment(out.error)) {
      const std::string name = each->path().filename();
      const fs::path real = resolved_path(*each);
      if (std::any_of(own_.begin(), own_.end(), [&](auto& own) { return lies_in(real, own); }) ||
          is_clutter(name)) {
        continue;
      }
      if (const std::optional<CourseName> parsed = parse_course_name(name)) {
        out.named.emplace(*each, *parsed);
      } else if (name.starts_with('.') || lower_case(name).ends_with(".csv")) {
        out.left_out.push_back(name);
        continue;
      }
      out.entries.insert(*each);
    }
    if (repeats_file_id(out)) out.named.clear();
    return out;
  }

  // Descends through folders, and one archive, that only wrap the class.
  FolderListing find_class(FolderListing outer) {
    constexpr int kMostWrappers = 8;
    FolderListing inner = outer;
    fs::path place = out_.place;
    for (int i = 0; i < kMostWrappers && inner.entries.size() == 1 && !inner.is_download(); ++i) {
      fs::path only = *inner.entries.begin();
      place /= only.filename();
      if (!out_.unpacked && is_archive_name(only) && fs::is_regular_file(only, inner.error) &&
          unpack(only).empty()) {
        only = out_.unpacked->folder();
      }
      inner = list(only);
      if (!inner.is_download() && !has_several_students(inner)) continue;
      out_.place = place;
      return inner;
    }
    return outer;
  }

  bool is_source(const std::string& name) const {
    return std::any_of(languages_.begin(), languages_.end(), [&](const LabFiles& each) {
      return each.language->is_source_or_header(name);
    });
  }

  // Tells the folder of a class from that of one student, whose entries have a project's names.
  bool has_several_students(const FolderListing& listing) const {
    std::vector<std::string> projects{"lab",  "hw",  "part",   "src",     "main",
                                      "test", "old", "backup", "answers", "tests"};
    projects.push_back(lab_.name);
    for (const BundledLab& each : bundled_labs()) projects.push_back(each.name);
    for (const fs::path file : student_files(lab_)) projects.push_back(lower_case(file.stem()));
    size_t students = 0;
    for (const fs::path& entry : listing.entries) {
      const std::string name = lower_case(student_name(entry));
      if (is_listed(without_blanks(name, "0123456789 ()-_"), projects)) return false;
      students += is_folder_entry(entry) || is_archive_name(entry) || is_source(entry) ? 1 : 0;
    }
    std::error_code ignored;
    return students > 1 && !fs::exists(listing.folder / ".git", ignored);
  }

  void add_part(ClassMember& member, const fs::path& entry, const CourseName& name) const {
    member.row.student = name.student;
    member.row.id = name.id;
    member.row.is_late |= name.is_late;
    const bool may_be_renamed = name.system == "Canvas" && lab_.runs_program() &&
                                !is_archive_name(name.file) &&
                                !is_listed(name.file, student_files(lab_));
    const std::string restored = may_be_renamed ? without_upload_count(name.file) : name.file;
    member.parts.push_back({entry, restored});
    // The program may open a data file under either name.
    if (restored != name.file && !is_source(restored)) member.parts.push_back({entry, name.file});
  }

  void add_members(const FolderListing& listing) {
    std::multimap<uint64_t, fs::path> by_time;
    for (const auto& [entry, name] : listing.named) by_time.emplace(name.upload, entry);
    std::map<std::string, ClassMember> grouped;
    for (const auto& [time, entry] : by_time) {
      const CourseName& name = listing.named.at(entry);
      const ClassMember first{{name.row_name(), entry.filename()}};
      add_part(grouped.emplace(first.row.name, first).first->second, entry, name);
      out_.system = name.system;
    }
    for (auto& [name, member] : grouped) out_.members.push_back(std::move(member));
    std::multiset<std::string> names;
    for (const fs::path& entry : listing.entries) {
      names.merge(std::set<std::string>{student_name(entry), entry.filename()});
    }
    for (const fs::path& entry : listing.entries) {
      if (listing.named.contains(entry)) continue;
      const std::string name = student_name(entry), whole = entry.filename();
      ClassMember member{{names.count(name) == 1 ? name : whole, whole}, {{entry}}};
      member.row.id = github_login(entry);
      if (!member.row.id.empty()) out_.system = "GitHub Classroom";
      if (has_several_ids(list(entry))) member.problem = "it is a whole class; name it in --class";
      out_.members.push_back(std::move(member));
    }
    std::set<std::string> taken;  // each name is also a folder beside the tables
    for (ClassMember& member : out_.members) {
      std::string& name = member.row.name;
      if (name.empty() || name.starts_with('.')) name.insert(0, "_");
      while (name.ends_with(".csv") || !taken.insert(name).second) name += '_';
    }
  }

  static bool has_several_ids(const FolderListing& listing) {
    std::set<std::string> ids;
    for (const fs::path& entry : listing.entries) ids.insert(github_login(entry));
    for (const auto& [entry, name] : listing.named) ids.insert(name.student);
    ids.erase("");
    return ids.size() > 1 && listing.is_download();
  }

  const Lab& lab_;
  std::vector<LabFiles> languages_;
  const GradeOptions& options_;
  std::vector<fs::path> own_;
  ClassDownload out_;
};

}  // namespace

ClassDownload read_class_download(const Lab& lab, const std::string& path,
                                  const std::vector<std::string>& own,
                                  const GradeOptions& options) {
  return DownloadReader(lab, own, options).read(path);
}

}  // namespace ordain::grader
