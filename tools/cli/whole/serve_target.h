// Decides which files `ordain serve WORD` serves, and which page it opens.
#pragma once

#include <string>

#include "sim/scenario/protocol.h"
#include "tools/files/warnings.h"

namespace ordain::cli {

struct ServeTarget {
  std::string scenarios;  // a folder, or a single file
  std::string
      fragment{};  // of the page's address, such as "#/lesson?file=..."; "" for the home page
  std::string results{};      // the folder with the index of a test or a campaign, if there is one
  bool is_temporary = false;  // `scenarios` is a copy that the user would not find again
};

// `word` is a folder, a scenario file or repro, a system, a bundled lesson or scenario, or empty.
// Throws InputError for anything else.
ServeTarget serve_target(const Registry& registry, const std::string& word, const Warn& warn);

}  // namespace ordain::cli
