#include "tools/programs/grader/class/class_members.h"

#include <algorithm>
#include <set>

#include "sim/base/strings.h"

namespace ordain::grader {
namespace {

using EntryGroup = std::vector<const ClassEntry*>;
constexpr std::string_view kNameSeparators = "_-. ";

// A receipt's name is the start of its files' names: NAME.txt or NAME_receipt.txt beside NAME_FILE.
// Returns no group unless most of the class has that form.
std::map<std::string, EntryGroup> groups_by_receipt(const EntryGroup& entries) {
  std::map<std::string, EntryGroup> out;
  for (const ClassEntry* entry : entries) {
    if (entry->kind != ClassEntry::Kind::other) continue;
    const std::string stem = entry->stem();
    out[std::string(
        without_blanks(stem.substr(0, lower_case(stem).rfind("receipt")), kNameSeparators))];
  }
  const auto groups_of = [&](const ClassEntry* entry) {
    std::vector<EntryGroup*> found;  // from the shortest name to the longest
    const std::string name = entry->name() + ".";
    for (size_t at = 0; (at = name.find_first_of(kNameSeparators, at + 1)) != name.npos;) {
      if (const auto each = out.find(name.substr(0, at)); each != out.end()) {
        found.push_back(&each->second);
      }
    }
    return found;
  };
  size_t grouped = 0;
  for (const bool adds_others : {false, true}) {
    for (const ClassEntry* entry : entries) {
      if ((entry->kind == ClassEntry::Kind::other) != adds_others) continue;
      const std::vector<EntryGroup*> found = groups_of(entry);
      if (found.empty() || (adds_others && found.back()->empty())) continue;
      found.back()->push_back(entry);
      ++grouped;
    }
  }
  std::erase_if(out, [](const auto& each) { return each.second.empty(); });
  if (out.size() < 2 || 2 * grouped <= entries.size()) out.clear();
  return out;
}

class MemberList {
 public:
  explicit MemberList(const Lab& lab) : lab_(lab), expected_(expected_files(lab)) {}

  std::vector<ClassMember> group(const std::vector<ClassEntry>& entries) {
    std::map<std::pair<std::string, std::string>, EntryGroup> named;
    std::map<std::string, EntryGroup> owned;
    std::vector<const CourseName*> readings;
    for (const ClassEntry& entry : entries) {
      for (const std::string& name : std::set{entry.stem(), entry.name()}) ++uses_[name];
      const CourseName* name = entry.reading();
      if (name != nullptr) readings.push_back(name);
      const std::string& owners = entry.match.owners;
      (name != nullptr ? named[{name->row_name(), owners}] : owned[owners]).push_back(&entry);
    }
    const bool has_several = names_several_students(readings);
    for (auto& [name, group] : named) add_named(std::move(group), has_several);
    for (const auto& [name, group] : groups_by_receipt(owned[""])) merge(group);
    owned.erase("");
    for (const auto& [owners, group] : owned) {
      const std::map<std::string, EntryGroup> attempts = groups_by_receipt(group);
      merge(group);
      if (placed_.contains(group.front())) continue;
      for (const auto& [name, attempt] : attempts) merge(attempt);
    }
    for (const ClassEntry& entry : entries) {
      if (placed_.contains(&entry)) continue;
      add({&entry}, uses_[entry.stem()] == 1 ? entry.stem() : entry.name()).parts = {{entry.path}};
    }
    std::sort(out_.begin() + std::ssize(named), out_.end(),
              [](const auto& a, const auto& b) { return a.row.submission < b.row.submission; });
    std::set<std::string> taken;  // each name is also a folder beside the tables
    for (ClassMember& member : out_) {
      std::string& name = member.row.name;
      if (name.empty() || name.starts_with('.')) name.insert(0, "_");
      while (name.ends_with(".csv") || !taken.insert(name).second) name += '_';
    }
    return std::move(out_);
  }

 private:
  ClassMember& add(const EntryGroup& group, const std::string& name) {
    const ClassEntry& first = *group.front();
    ClassMember& member = out_.emplace_back(ClassMember{{name, first.name()}, {}, "", first.match});
    member.row.id = first.match.id.empty() ? first.login() : first.match.id;
    for (const ClassEntry* entry : group) {
      placed_.insert(entry);
      member.row.entries.push_back(entry->name());
      if (member.problem.empty()) member.problem = entry->problem;
    }
    return member;
  }

  // Any name with two numbers looks like Canvas's, so without a roster the rest must fit too.
  void add_named(EntryGroup group, bool has_several_students) {
    std::ranges::stable_sort(group, {}, [](const ClassEntry* e) { return e->reading()->upload; });
    const CourseName& first = *group.front()->reading();
    ClassMember& member = add(group, first.row_name());
    member.row.student = first.student;
    member.row.id = first.id;
    std::set<std::string> files;
    for (const ClassEntry* entry : group) {
      const CourseName& name = *entry->reading();
      files.insert(name.file);
      member.row.is_late |= name.is_late;
      const bool may_be_renamed = name.is_of_canvas() && lab_.runs_program() &&
                                  !is_archive_name(name.file) && !is_listed(name.file, expected_);
      const std::string restored = may_be_renamed ? without_upload_count(name.file) : name.file;
      member.parts.push_back({entry->path, restored});
      // The program may open a data file under either name.
      if (restored != name.file && entry->kind != ClassEntry::Kind::source) {
        member.parts.push_back({entry->path, name.file});
      }
    }
    if (!first.is_of_canvas() || !member.match.owners.empty() || group.size() == 1) return;
    if (has_several_students && files.size() == group.size()) return;
    member.problem = listed_files(member.row.entries) +
                     " may be from different students; give --gradebook a roster that has them, "
                     "or make a folder for each student";
  }

  // Returns "ann_" for ann_node.py, if the lab expects node.py, and otherwise "".
  std::string prefix_of(const std::string& name) const {
    size_t size = name.size();
    for (const std::string& file : expected_) {
      for (const char separator : kNameSeparators) {
        if (name.ends_with(separator + file)) size = std::min(size, name.size() - file.size());
      }
    }
    return size < name.size() ? name.substr(0, size) : "";
  }

  // Makes one submission of the entries, unless they may be several versions of the work.
  void merge(const EntryGroup& group) {
    EntryGroup work = group;
    std::erase_if(work, [](const ClassEntry* e) { return e->kind == ClassEntry::Kind::other; });
    if (group.size() < 2 || work.empty()) return;
    std::set<std::string> prefixes;
    for (const ClassEntry* entry : work) prefixes.insert(prefix_of(entry->name()));
    prefixes.erase("");
    const std::string prefix = prefixes.size() == 1 ? *prefixes.begin() : "";
    const auto is_part = [&](const ClassEntry* entry) {
      return entry->kind == ClassEntry::Kind::source && entry->name().starts_with(prefix) &&
             (!prefix.empty() || expected_.empty());
    };
    if (work.size() > 1 && !std::ranges::all_of(work, is_part)) return;
    ClassMember& member =
        add(group, prefix.empty() ? work.front()->stem() : prefix.substr(0, prefix.size() - 1));
    for (const ClassEntry* entry : group) {
      std::string name = entry->name();
      if (name.starts_with(prefix)) name.erase(0, prefix.size());
      const bool is_whole =
          entry->kind == ClassEntry::Kind::folder || entry->kind == ClassEntry::Kind::archive;
      member.parts.push_back({entry->path, is_whole ? "" : name});
    }
  }

  const Lab& lab_;
  std::vector<std::string> expected_;
  std::map<std::string, size_t> uses_;  // of each name, with or without its extension
  std::set<const ClassEntry*> placed_;
  std::vector<ClassMember> out_;
};

}  // namespace

std::string ClassEntry::stem() const {
  if (kind == Kind::folder) return name();
  return path.stem().extension() == ".tar" ? path.stem().stem() : path.stem();
}

std::string ClassEntry::login() const {
  constexpr std::string_view kEnd = "-submissions";
  const std::string folder = path.parent_path().filename();
  if (!folder.ends_with(kEnd)) return "";
  const std::string prefix = folder.substr(0, folder.size() - kEnd.size() + 1);
  return stem().starts_with(prefix) ? stem().substr(prefix.size()) : "";
}

const CourseName* ClassEntry::reading() const {
  return !readings.empty() && readings.front().is_likely ? &readings.front() : nullptr;
}

std::vector<std::string> expected_files(const Lab& lab) {
  std::vector<std::string> out;
  if (lab.runs_program()) out = student_files(lab);
  for (const LabTest& test : lab.tests) {
    if (test.expose) out.push_back(std::filesystem::path(test.expose->answer).filename());
  }
  return out;
}

std::vector<ClassMember> group_entries(const Lab& lab, const std::vector<ClassEntry>& entries) {
  return MemberList(lab).group(entries);
}

}  // namespace ordain::grader
