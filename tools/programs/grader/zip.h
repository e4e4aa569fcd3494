// Writes a ZIP archive without compression. The same entries always give the same bytes.
#pragma once

#include <cstdint>
#include <map>
#include <string>

namespace ordain::grader {

struct ZipEntry {
  std::string contents;
  uint32_t mode = 0644;
};

// Takes the entries by path. Throws InputError beyond the format's limits of 4 GB and 65,535 files.
std::string zip_archive(const std::map<std::string, ZipEntry>& entries);

}  // namespace ordain::grader
