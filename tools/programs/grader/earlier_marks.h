// Protects the marks that an earlier grading has left in a folder of grades.
#pragma once

#include <string>

#include "tools/programs/grader/class_table.h"

namespace ordain::grader {

// Throws InputError if the folder has marks for a test that `blank` leaves out, marks from a
// larger budget, or marks from a course secret while `blank` has the practice secret.
void require_no_lesser_grading(const Lab& lab, const Marks& blank, const std::string& folder);

// Moves the table to a new file beside it, and returns that path, or "" if there is no table.
// Throws InputError.
std::string set_table_aside(const std::string& path);

// Removes and forgets `table.earlier` if the new table has each of its rows with a score.
void drop_redundant_table(ClassTable& table);

}  // namespace ordain::grader
