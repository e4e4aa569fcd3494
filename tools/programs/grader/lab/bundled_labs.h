// The labs that come with Ordain. The build embeds tools/labs, which has no solutions.
#pragma once

#include <string>
#include <vector>

#include "tools/library/new/project.h"

namespace ordain::grader {

// Returns the files of tools/labs and the grader's scripts, by their paths below tools/.
std::vector<ProjectFile> embedded_files();
// Returns those in one folder, such as "labs/raft", by their paths within it.
std::vector<ProjectFile> embedded_folder(const std::string& folder);

struct BundledLab {
  std::string name;
  std::string title;
  std::vector<std::string> languages;  // empty if its answers are scenario files
};

std::vector<BundledLab> bundled_labs();

struct NewLab {
  std::string language;  // empty if the lab has none
  std::vector<std::string> files;
};

// Writes the handout, lab.json, the scenarios, the skeleton and the helper library into `folder`,
// which must be missing or empty. Throws InputError.
NewLab write_lab(const std::string& name, const std::string& language, const std::string& folder);

}  // namespace ordain::grader
