#include "tools/programs/grader/submission/submission.h"

#include <algorithm>
#include <array>
#include <filesystem>
#include <set>
#include <sstream>

#include "sim/base/strings.h"
#include "sim/base/utf8.h"
#include "sim/run/export/event_text.h"
#include "sim/scenario/json_reader.h"
#include "tools/process/file_text.h"
#include "tools/programs/grader/class/course_names.h"
#include "tools/programs/grader/lab/bundled_labs.h"

namespace ordain::grader {
namespace {

// Returns "a/b/" for "a/b/c", and "" for "c".
std::string folder_part(const std::string& path) { return path.substr(0, path.rfind('/') + 1); }
std::string name_part(const std::string& path) { return path.substr(path.rfind('/') + 1); }
int64_t path_depth(const std::string& path) { return std::count(path.begin(), path.end(), '/'); }

bool ends_with_path(const std::string& path, const std::string& end) {
  return ("/" + path).ends_with("/" + end);
}

Files files_below(const Files& all, const std::string& folder) {
  Files out;
  for (auto at = all.lower_bound(folder); at != all.end() && at->first.starts_with(folder); ++at) {
    out[at->first.substr(folder.size())] = at->second;
  }
  return out;
}

std::string lowercase_stem(const std::string& path) {
  return lower_case(std::filesystem::path(path).stem());
}

// Recognises the names that browsers and file managers give to a second file: "raft (1).py".
bool is_copy_of(const std::string& path, const std::string& name) {
  if (name_part(path) != name && without_upload_count(name_part(path)) == name) return true;
  const std::string stem = lowercase_stem(path), wanted = lowercase_stem(name);
  return std::filesystem::path(path).extension() == std::filesystem::path(name).extension() &&
         stem.starts_with(wanted) && stem.find_first_of(" (", wanted.size()) == wanted.size();
}

// Tells another version of a program from a module or a test, whatever its name.
bool has_most_lines_of(const std::string& text, const std::string& program) {
  const auto distinct_lines = [](const std::string& source) {
    std::set<std::string> out;
    std::istringstream lines(source);
    for (std::string line; std::getline(lines >> std::ws, line);) out.insert(line);
    return out;
  };
  const std::set<std::string> found = distinct_lines(text), wanted = distinct_lines(program);
  return 2 * std::ranges::count_if(wanted, [&](const auto& line) { return found.contains(line); }) >
         std::ssize(wanted);
}

// Recognises "old/raft.py" and "raft_backup2.py", but not "arnold/raft.py".
bool is_named_as_old(const std::string& path) {
  std::string parts = "/" + lower_case(path) + "/";
  std::ranges::replace_if(
      parts, [](char c) { return c < 'a' || c > 'z'; }, '/');
  return parts.find("/old/") != parts.npos || parts.find("/backup/") != parts.npos;
}

// Returns the lab for which a folder is meant, by its lab.json or else by its name, or "".
std::string lab_of_folder(const Files& files, const std::string& folder,
                          const std::vector<std::string>& labs) {
  if (const auto file = files.find(folder + "lab.json"); file != files.end()) {
    try {
      const Value tree = read_json(file->second, file->first);
      if (const Value* name = tree.find("name")) return name->text;
    } catch (const InputError&) {
      return "";
    }
  }
  const auto dashed = [](const std::string& name) {
    return "-" + replace_all(replace_all(lower_case(name), "_", "-"), " ", "-") + "-";
  };
  const std::string name = dashed(name_part(folder.substr(0, folder.size() - 1)));
  std::string out;
  for (const std::string& lab : labs) {
    if (lab.size() > out.size() && name.find(dashed(lab)) != name.npos) out = lab;
  }
  return out;
}

// One place in the upload that may have the student's work.
struct Version {
  std::map<std::string, std::string> paths{};  // in the upload, by the lab's path
  std::array<int64_t, 5> rank{};               // the highest wins; a lower [0] is not worth a note
  std::string folder{};
  const LabFiles* lab_files = nullptr;
  bool is_of_other_lab = false;
  bool is_of_this_lab = false;  // by its folder or by the names of its files

  const std::string& label() const { return paths.begin()->second; }
};

class Arranger {
 public:
  Arranger(const Lab& lab, const Upload& upload) : lab_(lab), upload_(upload) {
    for (const auto& [path, text] : upload.files) folders_[folder_part(path)].push_back(path);
    for (const BundledLab& each : bundled_labs()) labs_.push_back(each.name);
  }

  Submission arrange() {
    constexpr size_t kMostNotes = 8;
    if (lab_.runs_program()) add_program();
    std::set<std::string> placed;
    for (const LabTest& test : lab_.tests) {
      if (test.expose && placed.insert(test.expose->answer).second) add_answer(test.expose->answer);
      if (test.catches && placed.insert(test.catches->answers).second) add_answers(*test.catches);
    }
    if (lacks_file_ && !upload_.skipped.empty()) {
      out_.instead_of_run = ungraded(upload_.skipped.front());
    }
    // An archive can have a file and a folder of one name.
    std::erase_if(out_.files, [&](const auto& file) {
      for (size_t at = 0; (at = file.first.find('/', at + 1)) != std::string::npos;) {
        if (out_.files.contains(file.first.substr(0, at))) return true;
      }
      return false;
    });
    note_unused_files();
    out_.notes.resize(std::min(out_.notes.size(), kMostNotes));
    for (std::string& note : out_.notes) note = single_line(note);
    return std::move(out_);
  }

 private:
  void note_doubt(const std::string& note) {
    out_.notes.push_back(note);
    if (out_.doubt.empty()) out_.doubt = single_line(note);
  }

  void note_other_version(const std::string& graded, const std::string& other, bool is_candidate) {
    if (is_candidate && !is_named_as_old(other)) {
      out_.may_have_later_version = true;
      out_.doubt.clear();
    }
    note_doubt(graded + " was graded, and not " + other);
  }

  void note_unused_files() {
    for (const std::string& note : upload_.skipped) note_doubt(note);
    for (const std::string& path : upload_.replaced) {
      note_doubt("the latest of several uploads of " + path + " was graded");
    }
    std::set<std::string> known{"lab.json"};
    for (const LabTest& test : lab_.tests) known.insert(name_part(test.scenario_file));
    for (const LabFiles& lab : lab_files(lab_)) {
      for (const auto& [path, text] : lab.given) known.insert(name_part(path));
    }
    if (!lacks_file_) known.insert({"README.md", "node"});
    const auto is_own = [&](const std::string& path) {
      return !known.contains(name_part(path)) && !chosen_.contains(path) &&
             !ends_with_path(folder_part(path), "stories/") &&
             !ends_with_path(folder_part(path), std::string(kFeedbackFolder) + "/");
    };
    for (const std::string& path : upload_.unread) {
      if (is_own(path)) out_.unread.push_back(path);
    }
    if (!lacks_file_) return;
    std::vector<std::string> others = std::exchange(out_.unread, {});
    for (const auto& [path, text] : upload_.files) {
      if (is_own(path)) others.push_back(path);
    }
    if (others.empty()) return;
    note_doubt((missing_.empty() ? "an answer" : missing_) + " was not found among " +
               listed_files(others));
  }

  // The lab's folder has the skeleton, or else a solution, which does not score 0.
  bool equals_teachers_file(const std::string& name, const std::string& text) const {
    try {
      return decode_text(read_bytes(lab_.file(name), kMaxFileBytes), name) == text;
    } catch (const InputError&) {
      return false;
    }
  }

  const std::string& owning_lab(const std::string& folder) {
    if (owners_.contains(folder)) return owners_.at(folder);
    std::string lab = lab_of_folder(upload_.files, folder, labs_);
    if (lab.empty() && !folder.empty()) {
      lab = owning_lab(folder_part(folder.substr(0, folder.size() - 1)));
    }
    return owners_[folder] = lab;
  }

  bool have_same_files(const Version& a, const Version& b) const {
    return std::equal(a.paths.begin(), a.paths.end(), b.paths.begin(), b.paths.end(),
                      [&](const auto& x, const auto& y) {
                        return upload_.files.at(x.second) == upload_.files.at(y.second);
                      });
  }

  // Copies the best version's files, and returns it. Returns null if there is none, or a tie.
  const Version* choose(std::vector<Version>& versions) {
    std::erase_if(versions, [](const Version& each) { return each.paths.empty(); });
    lacks_file_ |= versions.empty();
    if (versions.empty()) return nullptr;
    const Version& best = *std::max_element(versions.begin(), versions.end(),
                                            [](auto& a, auto& b) { return a.rank < b.rank; });
    for (const Version& other : versions) {
      if (other.rank[0] != best.rank[0] || have_same_files(best, other)) continue;
      if (other.rank == best.rank) {
        out_.instead_of_run = ungraded("the submission has two versions, " + best.label() +
                                       " and " + other.label() + "; remove one");
        return nullptr;
      }
      const bool is_as_complete = best.lab_files != nullptr && other.rank[1] == best.rank[1];
      note_other_version(best.label(), other.label(), is_as_complete);
    }
    if (best.is_of_other_lab) note_doubt(best.label() + " seems to belong to another lab");
    for (const auto& [path, source] : best.paths) {
      out_.files[path] = upload_.files.at(source);
      chosen_.insert(source);
      const std::string untouched = source + " is the unchanged skeleton";
      if (best.lab_files != nullptr && is_skeleton(*best.lab_files, path, source)) {
        note_doubt(untouched);
      } else if (out_.doubt.empty() && equals_teachers_file(path, out_.files[path])) {
        out_.doubt = single_line(untouched);
      }
    }
    return &best;
  }

  // Returns the file that has taken the place of `wanted`, such as "Raft (1).py", or "".
  static std::string substitute(const std::string& wanted, const LabFiles& lab,
                                std::vector<std::string> others) {
    std::erase_if(others, [&](const std::string& path) {
      return lab.language->is_source(path) != lab.language->is_source(wanted);
    });
    if (others.size() > 1 || lab.students.size() > 1) {
      std::erase_if(others, [&](const std::string& path) {
        return lowercase_stem(path).find(lowercase_stem(wanted)) == std::string::npos;
      });
    }
    return others.size() == 1 ? others.front() : "";
  }

  bool is_skeleton(const LabFiles& lab, const std::string& name, const std::string& path) const {
    return lab.skeleton.contains(name) && lab.skeleton.at(name) == upload_.files.at(path);
  }

  Version program_version(const LabFiles& lab, const std::string& folder) {
    Version out{.folder = folder, .lab_files = &lab};
    std::vector<std::string> others;
    for (const std::string& path : folders_.at(folder)) {
      const std::string name = name_part(path);
      if (std::count(lab.students.begin(), lab.students.end(), name) > 0) {
        out.paths[name] = path;
      } else if (lab.language->is_source_or_header(name) && !lab.given.contains(name) &&
                 !name.ends_with("_test.go") && !is_listed(name, lab_.driver_files())) {
        others.push_back(path);
      }
    }
    const bool has_exact_name = !out.paths.empty();
    for (const std::string& name : lab.students) {
      std::string found = out.paths.contains(name) ? "" : substitute(name, lab, others);
      if (out.paths.contains(name) && is_skeleton(lab, name, out.paths[name])) {
        for (const std::string& path : others) found = is_copy_of(path, name) ? path : found;
      }
      if (std::erase(others, found) > 0) out.paths[name] = found;
    }
    const auto named = static_cast<int64_t>(out.paths.size());
    if (lab.language->is_compiled()) {  // a compiler takes any names
      for (const std::string& path : others) out.paths[name_part(path)] = path;
    }
    const bool is_edited = std::any_of(out.paths.begin(), out.paths.end(), [&](const auto& file) {
      return !is_skeleton(lab, file.first, file.second);
    });
    const std::string& owner = owning_lab(folder);
    out.is_of_other_lab = !owner.empty() && owner != lab_.name;
    out.is_of_this_lab = owner.empty() ? has_exact_name : owner == lab_.name && named > 0;
    // Prefers own work under the lab's names, then a complete set of files, then the lab's folder,
    // then an outer folder. If the skeleton is unknown, the outer version may be that skeleton.
    const bool ranks_by_depth = !lab.skeleton.empty() || ends_with_path(folder, "old/") ||
                                ends_with_path(folder, "backup/");
    out.rank = {is_edited ? 1 + int{has_exact_name} : 0, named - std::ssize(lab.students),
                int{owner == lab_.name}, ranks_by_depth ? -path_depth(folder) : 0,
                int{lab.language->name == lab_.language}};
    return out;
  }

  void add_program() {
    const std::vector<LabFiles> all = lab_files(lab_);
    const LabFiles* usual = &all.at(0);
    std::vector<Version> versions;
    for (const LabFiles& lab : all) {
      if (lab.language->name == lab_.language) usual = &lab;
      for (const auto& [folder, paths] : folders_) versions.push_back(program_version(lab, folder));
    }
    if (std::any_of(versions.begin(), versions.end(), [](auto& v) { return v.is_of_this_lab; })) {
      std::erase_if(versions, [](const Version& each) { return each.is_of_other_lab; });
    }
    if (const Version* version = choose(versions)) return complete_program(*version);
    if (versions.empty()) report_missing(usual->students.front());
  }

  void report_missing(const std::string& name) {
    lacks_file_ = true;
    missing_ = name;
    out_.instead_of_run = failure(RuleKind::build, name + " is missing from the submission");
  }

  void complete_program(const Version& version) {
    const LabFiles& lab = *version.lab_files;
    const Language& language = *(out_.language = lab.language);
    Files rest = files_below(upload_.files, version.folder);
    for (const auto& [name, path] : version.paths) {
      rest.erase(name_part(path));
      if (name != name_part(path)) out_.notes.push_back(path + " was graded as " + name);
    }
    for (auto& [path, text] : rest) {
      const std::string top = path.substr(0, path.find('/'));
      if (is_grader_name(top) || top == "lab.json" || top == "scenarios" || top == "node") continue;
      if (version.paths.contains(path)) continue;  // a skeleton that its copy has replaced
      for (const auto& [name, source] : version.paths) {
        const std::string& graded = upload_.files.at(source);
        const bool is_similar = language.is_source(path) && name_part(path) != name &&
                                !lab.given.contains(name_part(path)) &&
                                has_most_lines_of(text, graded);
        if (text == graded || (!is_similar && !is_copy_of(path, name))) continue;
        note_other_version(name, path, !is_skeleton(lab, name, version.folder + path));
      }
      out_.files[path] = std::move(text);
    }
    for (const auto& [path, text] : lab.given) {
      if (out_.files.contains(path) && out_.files.at(path) != text) {
        note_doubt(path + " is a given file, so the lab's own version was used");
      }
      out_.files[path] = text;
    }
    for (const std::string& name : lab.students) {
      if (out_.files.contains(name)) continue;
      if (!language.is_compiled()) report_missing(name);
      if (!language.is_source(name) && lab.skeleton.contains(name)) {
        out_.files[name] = lab.skeleton.at(name);
        note_doubt(name + " is missing, so the skeleton's was used");
      }
    }
    for (const auto& [path, text] : out_.files) {
      if (!language.is_source(path) || path_depth(path) > 0) continue;
      if (version.paths.contains(path) || lab.given.contains(path)) out_.sources.push_back(path);
    }
  }

  static bool is_grader_name(const std::string& name) {
    return name == kFeedbackFolder || name == kFeedbackFile || name == kMarksFile;
  }

  void add_answer(const std::string& answer) {
    const std::string wanted = std::filesystem::path(answer).lexically_normal();
    std::vector<Version> versions;
    for (const auto& file : upload_.files) {
      const std::string& path = file.first;
      const bool is_exact = ends_with_path(path, name_part(wanted));
      const bool is_other_answer = std::any_of(lab_.tests.begin(), lab_.tests.end(), [&](auto& t) {
        return t.expose && name_part(t.expose->answer) == name_part(path);
      });
      if (!is_exact && (is_other_answer || !is_copy_of(path, name_part(wanted)))) continue;
      versions.push_back(
          {{{wanted, path}},
           {0, int{is_exact}, int{ends_with_path(path, wanted)}, -path_depth(path)}});
    }
    choose(versions);
  }

  void add_answers(const CatchTask& task) {
    const std::string wanted = std::filesystem::path(task.answers + "/").lexically_normal();
    std::vector<Version> versions;
    for (const auto& [folder, paths] : folders_) {
      if (ends_with_path(folder, std::string(kFeedbackFolder) + "/")) continue;
      Version version{{}, {int{ends_with_path(folder, wanted)}, -path_depth(folder)}};
      for (const std::string& path : paths) {
        if (!path.ends_with(".json") || name_part(path) == "lab.json") continue;
        version.paths[wanted + name_part(path)] = path;
      }
      versions.push_back(std::move(version));
    }
    choose(versions);
  }

  const Lab& lab_;
  const Upload& upload_;
  std::map<std::string, std::vector<std::string>> folders_;  // the paths of each one's own files
  std::vector<std::string> labs_{lab_.name};
  std::map<std::string, std::string> owners_;  // the lab of each folder
  std::set<std::string> chosen_;               // paths in the upload
  std::string missing_;                        // a file of the program
  Submission out_;
  bool lacks_file_ = false;
};

}  // namespace

Submission arrange_submission(const Lab& lab, const Upload& upload) {
  return Arranger(lab, upload).arrange();
}

}  // namespace ordain::grader
