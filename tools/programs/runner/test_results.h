// Recognises the results of `ordain test` in a project. Their contents decide, so a replay hides
// the same files without knowing --store.
#pragma once

#include <string>

namespace ordain::runner {

// Marks the folder of a test for as long as it lacks Ordain's usual files.
inline constexpr char kResultsMark[] = ".ordain-results";

// Such as store/db/20260101T120000, or store/db/20260101T120000-2.
bool is_test_run(const std::string& path);

// Returns whether the file is a link to a run, or has nothing but runs one or two levels below it.
bool is_results_folder(const std::string& path);

}  // namespace ordain::runner
