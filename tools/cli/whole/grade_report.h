// Formats the marks of `ordain grade`.
#pragma once

#include <string>

#include "tools/cli/document_text.h"
#include "tools/programs/grader/class/class_table.h"
#include "tools/report/junit.h"

namespace ordain::cli {

Conclusion marks_conclusion(const grader::Lab& lab, const grader::Marks& marks);
// A terminal gets the verdict before the runs are shrunk, so only a file of it begins with that.
Document marks_document(const grader::Lab& lab, const grader::Marks& marks, const Palette& palette);
// Returns "" if no run will be shrunk.
std::string shrinking_note(const grader::Marks& marks, const Palette& palette);
void write_marks(JsonWriter& out, const grader::Lab& lab, const grader::Marks& marks);
std::vector<JunitSuite> marks_suites(const grader::Lab& lab, const grader::Marks& marks);
// Gradescope has no status for an ungraded test. Such a test gets no score, and the output at the
// top says that the total is incomplete.
std::string marks_gradescope(const grader::Marks& marks);

std::string class_row_line(const grader::ClassTable& table, size_t number);
std::string class_text(const grader::ClassTable& table, const Palette& palette);
Value class_value(const grader::Lab& lab, const grader::ClassTable& table);

}  // namespace ordain::cli
