#include "tools/programs/grader/class/course_names.h"

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <sstream>
#include <vector>

#include "sim/base/strings.h"
#include "sim/base/text.h"

namespace ordain::grader {
namespace {

// The parts of a name between its underscores. Those beyond its end are empty.
class NameParts {
 public:
  explicit NameParts(const std::string& name) {
    std::istringstream in(name);
    for (std::string part; std::getline(in, part, '_');) parts_.push_back(part);
  }

  size_t size() const { return parts_.size(); }
  std::string at(size_t i) const { return range(i, i + 1); }
  std::optional<uint64_t> number(size_t i) const { return parse_u64(at(i)); }
  std::string range(size_t from, size_t to = SIZE_MAX) const {
    std::string out;
    for (size_t i = from; i < to && i < size(); ++i) out += (i > from ? "_" : "") + parts_[i];
    return out;
  }

 private:
  std::vector<std::string> parts_;
};

// These two take the part at `i` for Moodle's marker, or for Canvas's user.
std::optional<CourseName> moodle_name(const NameParts& parts, size_t i) {
  if (parts.at(i) != "assignsubmission" || parts.at(i + 1).empty()) return std::nullopt;
  const size_t id = i > 1 && parts.number(i - 1) ? i - 1 : i;
  const std::string plugin = parts.at(i + 1), file = parts.range(i + 2);
  return CourseName{"Moodle", parts.range(0, id), parts.range(id, i),
                    file.empty() && plugin != "file" ? plugin : file};
}

std::optional<CourseName> canvas_name(const NameParts& parts, size_t i) {
  const bool is_anonymous = is_listed(parts.range(0, i), {"anon", "LATE_anon"});
  const bool is_text = is_listed(parts.range(i + 1), {"text.html", "link.html"});
  const uint64_t upload = parts.number(i + 1).value_or(0);
  const std::string file = parts.range(is_text ? i + 1 : i + 2);
  if ((!is_text && upload == 0) || file.empty()) return std::nullopt;
  if (is_anonymous) return CourseName{"Canvas", "", "anon_" + parts.at(i), file, upload, i > 1};
  if (!parts.number(i)) return std::nullopt;
  const bool is_late = i > 1 && lower_case(parts.at(i - 1)) == "late";
  return CourseName{"Canvas", parts.range(0, is_late ? i - 1 : i), parts.at(i), file, upload,
                    is_late};
}

bool starts_date(const NameParts& parts, size_t i) {
  const auto is_up_to = [&](size_t at, uint64_t most) {
    return parts.at(at).size() == 2 && parts.number(at).value_or(most + 1) <= most;
  };
  return parts.number(i).value_or(0) / 100 == 20 && is_up_to(i + 1, 12) &&
         parse_u64(parts.at(i + 2).substr(0, 2)).value_or(32) <= 31;
}

// Only the first numbers count, because a student's own file name may contain anything.
Readings readings_of(const std::string& entry) {
  const NameParts parts(entry);
  bool has_date = false;
  for (size_t i = 1; i < parts.size(); ++i) {
    if (std::optional<CourseName> name = moodle_name(parts, i)) return {*name};
    if (moodle_name(parts, i + 2)) continue;
    has_date |= starts_date(parts, i - 1) || starts_date(parts, i) || starts_date(parts, i + 1);
    if (has_date) continue;
    Readings out;
    while (std::optional<CourseName> name = canvas_name(parts, i + out.size())) {
      out.push_back(*name);
      if (name->student.empty()) break;
    }
    if (!out.empty()) return out;
  }
  return {};
}

// Canvas numbers all files in one sequence, so those of an assignment have similar numbers. A tie
// goes to the first reading, unless its user's number looks like that of a team.
void rank_readings(std::vector<Readings>& all) {
  std::vector<uint64_t> uploads;
  std::map<std::string, std::set<std::string>> ids;  // by name
  for (const Readings& each : all) {
    if (each.size() == 1 && each[0].upload > 0) uploads.push_back(each[0].upload);
    if (each.size() > 1) ids[each[0].student].insert(each[0].id);
  }
  std::sort(uploads.begin(), uploads.end());
  const auto distance = [&](const CourseName& name) -> uint64_t {
    if (uploads.empty() || name.upload == 0) return 1;
    const auto [low, high] = std::minmax(name.upload, uploads[uploads.size() / 2]);
    return high / low;
  };
  for (Readings& each : all) {
    if (each.size() < 2) continue;
    const bool is_team = each[1].upload > each[0].upload &&
                         (each[0].id.size() <= 2 || ids[each[0].student].size() > 1);
    if (is_team) std::swap(each[0], each[1]);
    std::ranges::stable_sort(each, {}, distance);
    for (CourseName& name : each) name.is_likely = !is_team && distance(name) == distance(each[0]);
    each[0].is_likely = true;
  }
}

// Canvas gives each file its own number, unlike lab_1_2025_ann.py and lab_1_2025_bob.py. A class is
// not one student who repeats a file, as lab_3_1001_node.py and lab_3_1002_node.py would be.
bool contradicts_canvas(const std::vector<Readings>& all) {
  std::map<std::pair<std::string, uint64_t>, std::string> uploads;
  std::set<std::pair<std::string, std::string>> files;
  std::vector<const CourseName*> names;
  for (const Readings& each : all) {
    if (each.empty() || !each[0].is_of_canvas() || each[0].upload == 0) continue;
    const CourseName& name = *names.emplace_back(each.data());
    const std::string& first =
        uploads.try_emplace({name.row_name(), name.upload}, name.file).first->second;
    if (!(name.file + ".").starts_with(first + ".")) return true;  // an archive may be unpacked too
    files.emplace(name.row_name(), name.file);
  }
  return files.size() < names.size() && !names_several_students(names);
}

}  // namespace

std::string CourseName::row_name() const {
  return student + (student.empty() || id.empty() ? "" : "_") + id;
}

std::vector<Readings> read_course_names(const std::vector<std::string>& entries) {
  std::vector<Readings> out(entries.size());
  std::ranges::transform(entries, out.begin(), readings_of);
  rank_readings(out);
  if (!contradicts_canvas(out)) return out;
  for (Readings& each : out) {
    for (CourseName& name : each) name.is_likely = !name.is_of_canvas();
  }
  return out;
}

bool names_several_students(const std::vector<const CourseName*>& names) {
  std::set<std::string> students, ids;
  for (const CourseName* name : names) {
    students.insert(name->student.empty() ? name->id : lower_case(name->student));
    ids.insert(name->id);
  }
  return students.size() > 1 && ids.size() > 1;
}

std::string without_upload_count(const std::string& file) {
  const size_t dot = file.rfind('.'), dash = file.rfind('-', dot);
  if (dot == file.npos || dash == file.npos || dash == 0) return file;
  if (!parse_u64(file.substr(dash + 1, dot - dash - 1))) return file;
  return file.substr(0, dash) + file.substr(dot);
}

}  // namespace ordain::grader
