// How a saved scenario refers to an input that it does not carry, and how that is found again:
//
//   {"bytes": 90000, "hash": "...", "folder": "/data/job/failures",
//    "files": [{"name": "a.txt", "path": "../data/a.txt", "bytes": 90000, "hash": "..."}]}
//
// Paths start at the saved file's folder; "folder" is where that was at the time. Contents without
// a file are copied to ordain-inputs/ in that folder. A long list of files goes there as well, and
// "list" refers to it in place of "files".
//
// A saved file may come from a stranger. A file that it names is used only if its hash matches, and
// an error tells nothing about the contents of one that does not.
#pragma once

#include <string>
#include <vector>

#include "sim/scenario/inputs.h"

namespace ordain {

// Returns the reference for a scenario that will be written to `saved_file`. Throws InputError if a
// copy cannot be written.
Value make_reference(const Input& input, const std::string& saved_file);

// Reads the files of the input `name`. Throws InputError if one is missing or has changed.
Input follow_reference(const Value& reference, const std::string& name,
                       const std::string& saved_file);

// Returns the names that the files had in the saved run, as far as the reference tells.
std::vector<std::string> names_in_reference(const Value& reference, const std::string& saved_file);
// Returns the first file's path for a message, in quotes, or "".
std::string path_in_reference(const Value& reference, const std::string& saved_file);

}  // namespace ordain
