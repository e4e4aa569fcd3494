#include "tools/process/file_hash.h"

#include <algorithm>
#include <filesystem>
#include <fstream>

#include "sim/base/hash.h"

namespace ordain {

std::string hash_of_file(const std::string& path) {
  std::error_code ignored;
  std::ifstream file;
  if (std::filesystem::is_regular_file(path, ignored)) file.open(path, std::ios::binary);
  if (!file.is_open()) return "";
  RunningDigest digest;
  std::string block(size_t{1} << 16, '\0');
  // Only as many bytes as it has now: a file in /proc has none, and a log may keep growing.
  for (uintmax_t left = std::filesystem::file_size(path, ignored); left > 0 && file;) {
    file.read(block.data(), static_cast<std::streamsize>(std::min<uintmax_t>(left, block.size())));
    digest.append(block.data(), static_cast<uint64_t>(file.gcount()));
    left -= static_cast<uintmax_t>(file.gcount());
  }
  return digest.value().hex().substr(0, 16);
}

}  // namespace ordain
