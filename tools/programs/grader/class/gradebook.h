// A course system's export or another roster. It decides who owns each entry of a download
// (scripts/match.py), and a copy of it gets the final marks (scripts/gradebook.py).
#pragma once

#include <string>
#include <vector>

#include "tools/programs/grader/class/class_members.h"
#include "tools/programs/grader/class/grade_class.h"

namespace ordain::grader {

// Writes no file. Throws InputError if the export is unusable, which does not depend on the marks.
class Gradebook {
 public:
  Gradebook(const Lab& lab, const ClassOptions& options, Hundredths max_score);

  // Sets each entry's match. An entry with an owner keeps only the reading that names the owner.
  void match(std::vector<ClassEntry>& entries);
  // Requires an earlier match(), whose entries show whether the export is Moodle's.
  // `computed` is a file with the previous FilledGradebook::computed. The cells in which the
  // previous gradebook differs from it are the teacher's, and stay.
  FilledGradebook fill(const ClassTable& table, const std::vector<ClassMember>& members,
                       const std::string& computed) const;

 private:
  Value run(const Workspace& workspace, const std::string& script) const;

  const ClassOptions& options_;
  Files inputs_;
};

}  // namespace ordain::grader
