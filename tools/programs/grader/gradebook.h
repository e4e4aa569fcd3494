// Fills a class's final marks into a copy of a course system's export, with scripts/gradebook.py.
#pragma once

#include <string>

#include "tools/programs/grader/grade_class.h"

namespace ordain::grader {

// Writes no file. Throws InputError if the export is unusable, which does not depend on the marks.
FilledGradebook fill_gradebook(const Lab& lab, const ClassOptions& options,
                               const ClassTable& table);

}  // namespace ordain::grader
