// Gives the copy of a project the surroundings of the original.
//
// In a build's folder, the copy of /a/b is .root/a/b. Every other entry of .root and .root/a is a
// link to the real one, so both "../lib" and a tool that searches upwards find what they find in
// the user's shell.
#pragma once

#include <filesystem>

namespace ordain::clusters {

std::filesystem::path place_of_copy(const std::filesystem::path& folder,
                                    const std::filesystem::path& project);

// Creates or updates the links, the copy's folder and its ".git". Throws filesystem_error.
void link_surroundings(const std::filesystem::path& folder, const std::filesystem::path& project);

}  // namespace ordain::clusters
