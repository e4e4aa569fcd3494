// Protects the marks that an earlier grading has left in a folder of grades.
#pragma once

#include <string>

#include "tools/files/warnings.h"
#include "tools/programs/grader/class/class_table.h"

namespace ordain::grader {

// Throws InputError if the folder has marks for a test that `blank` leaves out, marks from a
// larger budget, or marks from a course secret while `blank` has the practice secret.
void require_no_lesser_grading(const Lab& lab, const Marks& blank, const std::string& folder);

// Writes the table, and keeps the previous one as `table.earlier`. Throws InputError.
void start_table(ClassTable& table);

// Removes and forgets `table.earlier` if the teacher has not changed it, and the new table has each
// of its rows with a score.
void drop_redundant_table(ClassTable& table, const Warn& warn);

// Leaves a file as it is if it has this text with the teacher's comments. Throws InputError.
void write_feedback_text(const std::string& path, const std::string& text, const Warn& warn);

// Returns the paths under which the teacher's versions of files are kept (own_files.h).
std::vector<std::string> backups_in(const std::string& folder);

}  // namespace ordain::grader
