// Grades a class's submissions, each in a process of its own, so that none can stop the others.
//
// A final mark is saved with a hash of all that it depends on: the submission's files, the lab, the
// secret, the options, the compiler and Ordain. A later call reuses it if the hash is the same.
#pragma once

#include <functional>
#include <string>

#include "tools/programs/grader/class/class_table.h"

namespace ordain::grader {

struct ClassOptions {
  std::string folder;
  std::string out;
  GradeOptions each;  // but `jobs` submissions are graded at once
  std::function<std::string(const Marks&)> feedback_text{}, marks_json{};
  std::function<void(const ClassTable&, size_t row)> on_row{};  // called in the order of the rows
  std::string gradebook{}, column{};  // a course system's export, and its column for the marks
};

// After an interrupt, the remaining rows are pending. Throws InputError for bad options.
ClassTable grade_class(const Registry& registry, const Lab& lab, const ClassOptions& options);

}  // namespace ordain::grader
