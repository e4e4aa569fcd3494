// Finds the saved failures in a folder such as ordain-failures, store/latest or store.
#pragma once

#include <string>
#include <vector>

namespace ordain {

// Returns the repros of the folder and its subfolders in the order of their names, without the
// files that accompany shrunk ones. Returns none for a live recording, and throws InputError for
// any other folder without a repro.
std::vector<std::string> repros_in(const std::string& folder);

}  // namespace ordain
