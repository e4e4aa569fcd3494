// Formats the marks of `ordain grade`.
#pragma once

#include <string>

#include "tools/cli/terminal.h"
#include "tools/programs/grader/class/class_table.h"

namespace ordain::cli {

std::string marks_line(const grader::Lab& lab, const grader::Marks& marks, const Palette& palette);
std::string marks_text(const grader::Lab& lab, const grader::Marks& marks, const Palette& palette);
// Returns the part of marks_text() that follows marks_line().
std::string marks_details(const grader::Lab& lab, const grader::Marks& marks,
                          const Palette& palette);
// Returns "" if no run will be shrunk.
std::string shrinking_note(const grader::Marks& marks, const Palette& palette);
std::string marks_json(const grader::Lab& lab, const grader::Marks& marks);
std::string marks_junit(const grader::Lab& lab, const grader::Marks& marks);
// Gradescope has no status for an ungraded test. Such a test gets no score, and the output at the
// top says that the total is incomplete.
std::string marks_gradescope(const grader::Marks& marks);

std::string class_row_line(const grader::ClassTable& table, size_t number);
std::string class_text(const grader::ClassTable& table, const Palette& palette);
std::string class_json(const grader::Lab& lab, const grader::ClassTable& table);

}  // namespace ordain::cli
