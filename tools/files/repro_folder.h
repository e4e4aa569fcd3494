// Finds the saved failures in a folder such as ordain-failures, store/latest or store.
#pragma once

#include <string>
#include <vector>

namespace ordain {

// Returns the repros in the order of their names, without the originals of shrunk ones. Returns
// none for a live recording, and throws InputError for any other folder without a repro. Warns of
// subfolders that have repros too.
std::vector<std::string> repros_in(const std::string& folder);

}  // namespace ordain
