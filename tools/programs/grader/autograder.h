// Writes the archive from which Gradescope builds an autograder. It has the two scripts of the
// folder gradescope, the lab with its scenarios and given files, the secret, and this program with
// its libraries. No other file of the lab's folder goes in, so a solution there stays out.
#pragma once

#include <string>

#include "tools/files/warnings.h"
#include "tools/programs/grader/lab/lab.h"

namespace ordain::grader {

struct AutograderOptions {
  std::string archive = "autograder.zip";
  std::string secret_file{};
  std::string language{};              // whose tools it installs; default: the lab's, or "any"
  Duration time_limit = seconds(540);  // Gradescope's own default is 10 minutes
  std::string page_folder{};           // of the explorer; empty: the archive has none
};

// Only its owner can read the archive. Throws InputError.
void write_autograder(const Lab& lab, const AutograderOptions& options, const Warn& warn);

}  // namespace ordain::grader
