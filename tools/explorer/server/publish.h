// The explorer as static files, for any web host: the same addresses as the server's, for reading.
#pragma once

#include <filesystem>

#include "tools/files/warnings.h"

namespace ordain::explorer {

// Writes the page and the scenarios into `target`, which must be new, empty or written before, and
// returns the number of scenarios and documents. A name that ends in .html gives one file that
// opens from disk, and any other a folder. Throws InputError.
size_t publish(const std::filesystem::path& page, const std::filesystem::path& scenarios,
               const std::filesystem::path& target, const Warn& warn);

}  // namespace ordain::explorer
