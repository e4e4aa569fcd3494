// Takes apart the names that course systems give to the entries of a class's download.
//
//   Canvas      NAME[_LATE]_USER_FILEID_FILE, or [LATE_]anon_ID_FILEID_FILE in anonymous grading;
//               text.html and link.html have no FILEID
//   Moodle      NAME_ID_assignsubmission_PLUGIN, as a folder (with or without a final "_"), or with
//               _FILE; NAME and ID may be a group's, and the default group has no ID
#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace ordain::grader {

struct CourseName {
  std::string system;
  std::string student, id;
  std::string file;     // the path within the submission; empty for the folder that has its files
  uint64_t upload = 0;  // greater for a later upload; 0 if unknown
  bool is_late = false;
  bool is_likely = true;  // false if the other names of the class contradict this reading

  bool is_of_canvas() const { return system == "Canvas"; }
  std::string row_name() const;
};

// The ways to read one name, with the best first: the user in team_104_501_9001_node.py may be 104
// or 501.
using Readings = std::vector<CourseName>;
// `entries` are sorted.
std::vector<Readings> read_course_names(const std::vector<std::string>& entries);

// Returns whether there are several names, and several ids.
bool names_several_students(const std::vector<const CourseName*>& names);

// Returns "node.py" for "node-2.py", as Canvas calls a file that a student uploads again.
std::string without_upload_count(const std::string& file);

}  // namespace ordain::grader
