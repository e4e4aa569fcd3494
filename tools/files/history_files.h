// Finds the history files that the arguments of `ordain check` name.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "sim/base/error.h"

namespace ordain {

struct HistoryFile {
  std::string path;
  std::optional<Problem> problem{};  // of a folder that is unreadable or has no history
};

struct HistoryFiles {
  std::vector<HistoryFile> files;
  size_t skipped = 0;  // files in folders whose names do not end like a history's
};

bool is_history_folder(const std::string& argument);

// Keeps the order of the arguments, and replaces each folder with the histories below it, sorted by
// name. Hidden entries and links to folders are left out. A folder of one Jepsen test yields its
// history once, although it holds that history in several formats.
HistoryFiles find_history_files(const std::vector<std::string>& arguments);

}  // namespace ordain
