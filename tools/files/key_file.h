// The lists that "--set /pointer=@FILE" takes from a file, such as the keys of a placement.
#pragma once

#include <string>

namespace ordain {

// Replaces "@FILE" with the JSON list of the file's lines, trimmed and without the blank ones.
// Returns other settings unchanged. Throws InputError for a file with no line or too many.
std::string with_key_file(const std::string& setting);

}  // namespace ordain
