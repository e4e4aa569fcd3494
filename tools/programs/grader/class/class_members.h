// Groups the entries of a class's download into submissions. Each entry joins exactly one.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "tools/programs/grader/class/class_table.h"
#include "tools/programs/grader/class/course_names.h"

namespace ordain::grader {

// The result of scripts/match.py for one entry.
struct RosterMatch {
  std::string owners{};  // the numbers of the roster's students; several for a group
  std::string id{};      // the id or login in the entry's name
  std::string doubt{};   // why the entry has no owner, although its name has an id or login
};

struct ClassEntry {
  enum class Kind : uint8_t { source, archive, folder, other };  // a receipt is of another kind

  std::filesystem::path path;
  Kind kind = Kind::other;
  Readings readings{};
  std::string problem{};  // why it cannot be graded, such as a damaged file
  RosterMatch match{};

  std::string name() const { return path.filename(); }
  std::string stem() const;  // "alice" for alice.py, alice.tar.gz and the folder alice
  // Returns LOGIN for SLUG-submissions/SLUG-LOGIN, as GitHub Classroom named its clones, or "".
  std::string login() const;
  const CourseName* reading() const;  // the best one; null if none is likely
};

struct ClassMember {
  ClassRow row;                     // without marks
  std::vector<UploadPart> parts{};  // from the earliest upload to the latest
  std::string problem{};            // why it cannot be graded, if that is known already
  RosterMatch match{};
};

// Returns the names of the files that the lab expects from a student.
std::vector<std::string> expected_files(const Lab& lab);

// `entries` are sorted by name.
std::vector<ClassMember> group_entries(const Lab& lab, const std::vector<ClassEntry>& entries);

}  // namespace ordain::grader
