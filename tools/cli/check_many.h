// `ordain check` with several files or a folder: one line for each file, then a summary.
#pragma once

#include <ordain/check.h>

#include <functional>
#include <string>
#include <vector>

#include "tools/cli/options.h"

namespace ordain::cli {

// Reads one file and returns the request to check it. Throws InputError.
using HistoryLoader = std::function<api::CheckRequest(const std::string& path)>;

// Checks one file after another, and goes on after a bad one. Returns the first of the exit
// statuses 3, 1, 2 and 4 that any file has, or else 0.
int check_many(const std::vector<std::string>& arguments, const HistoryLoader& load,
               const OutputOptions& output);

}  // namespace ordain::cli
