#include "tools/programs/grader/course_names.h"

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

// Each of these three takes the part at `i` for the system's marker, or for Canvas's user.
std::optional<CourseName> moodle_name(const NameParts& parts, size_t i) {
  if (parts.at(i) != "assignsubmission" || parts.at(i + 1).empty()) return std::nullopt;
  const size_t id = i > 1 && parts.number(i - 1) ? i - 1 : i;
  const std::string plugin = parts.at(i + 1), file = parts.range(i + 2);
  return CourseName{"Moodle", parts.range(0, id), parts.range(id, i),
                    file.empty() && plugin != "file" ? plugin : file};
}

std::optional<CourseName> blackboard_name(const NameParts& parts, size_t i) {
  constexpr size_t kTimeSize = sizeof "2025-01-31-23-59-59" - 1;
  const std::string time = parts.at(i + 1).substr(0, kTimeSize), file = parts.range(i + 2);
  const std::optional<uint64_t> upload = parse_u64(replace_all(time, "-", ""));
  if (i < 2 || parts.at(i) != "attempt" || time.size() != kTimeSize || !upload) return std::nullopt;
  return CourseName{"Blackboard", parts.range(0, i - 1), parts.at(i - 1),
                    file.empty() ? "receipt-" + parts.at(i + 1) : file, *upload};
}

std::optional<CourseName> canvas_name(const NameParts& parts, size_t i) {
  const bool is_anonymous = is_listed(parts.range(0, i), {"anon", "LATE_anon"});
  const bool is_text = is_listed(parts.range(i + 1), {"text.html", "link.html"});
  const uint64_t upload = parts.number(i + 1).value_or(0);
  const std::string file = parts.range(is_text ? i + 1 : i + 2);
  if ((!is_text && upload == 0) || file.empty()) return std::nullopt;
  if (is_anonymous) return CourseName{"Canvas", "", "anon_" + parts.at(i), file, upload, i > 1};
  // In "team_1_101_9001_node.py", the first number belongs to the name.
  const bool is_in_name = parts.at(i).size() <= 2 && parts.number(i + 2).value_or(0) > upload;
  if (!parts.number(i) || is_in_name) return std::nullopt;
  const bool is_late = i > 1 && lower_case(parts.at(i - 1)) == "late";
  return CourseName{"Canvas", parts.range(0, is_late ? i - 1 : i), parts.at(i), file, upload,
                    is_late};
}

}  // namespace

std::string CourseName::row_name() const {
  return student + (student.empty() || id.empty() ? "" : "_") + id;
}

std::optional<CourseName> parse_course_name(const std::string& entry) {
  const NameParts parts(entry);
  // The first match counts, because a student's own file name may contain anything.
  for (size_t i = 1; i < parts.size(); ++i) {
    for (const auto parse : {moodle_name, blackboard_name}) {
      if (std::optional<CourseName> name = parse(parts, i)) return name;
    }
    if (moodle_name(parts, i + 2) || blackboard_name(parts, i + 2)) continue;
    if (std::optional<CourseName> name = canvas_name(parts, i)) return name;
  }
  return std::nullopt;
}

std::string without_upload_count(const std::string& file) {
  const size_t dot = file.rfind('.'), dash = file.rfind('-', dot);
  if (dot == file.npos || dash == file.npos || dash == 0) return file;
  if (!parse_u64(file.substr(dash + 1, dot - dash - 1))) return file;
  return file.substr(0, dash) + file.substr(dot);
}

}  // namespace ordain::grader
