// The hash by which saved runs identify a file of the tested program.
#pragma once

#include <string>

namespace ordain {

// Returns 16 hex digits, or "" if this is no readable, regular file.
std::string hash_of_file(const std::string& path);

}  // namespace ordain
