// The names and hashes by which a saved run identifies its program's files and variables. Users
// share such runs, so the names leave out their folders, and no secret can be guessed from a hash.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "sim/core/program.h"

namespace ordain {

inline constexpr std::string_view kSavedVariable = "the variable ";  // precedes its name

// Returns "KEY_ID:HASH". The key is the user's own, and stays in the cache folder.
std::string hash_of_secret(const std::string& text);
// Adds a hash for each NAME=VALUE.
void add_variable_hashes(std::map<std::string, std::string>& hashes,
                         const std::vector<std::string>& assignments);
// Returns whether the file is named like .env.
bool is_secret_file(const std::string& path);
// Like hash_of_file(), but such a file's hash has the key.
std::string saved_hash_of_file(const std::string& path);

enum class HashMatch : uint8_t { same, changed, unknown };  // unknown: the keys differ
HashMatch compare_hashes(const std::string& name, const std::string& saved, const std::string& now,
                         const ProgramSelection& selection);

// Returns a path that starts with "." for a file of the project or of its repository, and with "~"
// for the user's other files. Both functions leave other paths and the names of settings unchanged.
std::string saved_path(const std::string& path, const std::string& project);
std::string path_from_saved(const std::string& saved, const std::string& project);

}  // namespace ordain
