// Takes apart the names that course systems give to the entries of a class's download.
//
//   Canvas      NAME[_LATE]_USER_FILEID_FILE, or [LATE_]anon_ID_FILEID_FILE in anonymous grading;
//               text.html and link.html have no FILEID
//   Moodle      NAME_ID_assignsubmission_PLUGIN, as a folder (with or without a final "_"), or with
//               _FILE; NAME and ID may be a group's, and the default group has no ID
//   Blackboard  ASSIGNMENT_USER_attempt_TIME_FILE; the receipt has .txt in place of _FILE
#pragma once

#include <cstdint>
#include <optional>
#include <string>

namespace ordain::grader {

struct CourseName {
  std::string system;
  std::string student, id;
  std::string file;     // the path within the submission; empty for the folder that has its files
  uint64_t upload = 0;  // greater for a later upload; 0 if unknown
  bool is_late = false;

  std::string row_name() const;
};

std::optional<CourseName> parse_course_name(const std::string& entry);

// Returns "node.py" for "node-2.py", as Canvas calls a file that a student uploads again.
std::string without_upload_count(const std::string& file);

}  // namespace ordain::grader
