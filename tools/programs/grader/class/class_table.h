// The marks of a class: a row for each submission, as JSON and as CSV.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "tools/programs/grader/grade.h"

namespace ordain::grader {

BOOST_DEFINE_ENUM_CLASS(RowStatus, graded, build_failed, incomplete, not_graded, pending)

// It begins the CSV file. Without it, Excel reads the names in the system's old code page.
inline constexpr std::string_view kUtf8Mark = "\xEF\xBB\xBF";

// Points are decimal text, which is empty where nothing was graded.
struct ClassRow {
  std::string name;        // also of its feedback folder
  std::string submission;  // the first entry of the class's folder
  RowStatus status = RowStatus::pending;
  std::string score{}, not_graded{};
  std::vector<std::string> test_scores{};
  std::string language{}, notes{}, warning{};
  bool is_reused = false;       // from an earlier grading
  std::string student{}, id{};  // in the course system
  bool is_late = false;
  std::vector<std::string> entries{};  // of the class's folder

  bool is_final() const { return status <= RowStatus::build_failed; }
  void set_marks(const Marks& marks);
  Value to_value() const;
  // Reads the marks and notes. Returns false, and changes nothing, if the value is not a row.
  bool read(const Value& value);
};

struct FilledGradebook {
  std::string path, bytes;
  std::string computed;  // the same, without the cells that the teacher has typed
  Value report;          // column, max_score, filled, and the lists missing and review
};

struct ClassTable {
  Marks blank;  // the selected tests, without findings
  std::vector<ClassRow> rows{};
  std::string path{};
  std::string system{}, place{};  // as in ClassDownload
  std::string earlier{};          // the path of the previous table, if it had other marks
  std::optional<FilledGradebook> gradebook{};
  std::vector<std::string> hidden{};  // as in ClassDownload
  std::vector<std::string> kept{};    // the backups of files that the teacher has changed

  bool needs_review() const;
  std::string csv() const;
};

}  // namespace ordain::grader
