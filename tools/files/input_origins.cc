#include "tools/files/input_origins.h"

#include <filesystem>
#include <map>

#include "sim/base/utf8.h"

namespace ordain {
namespace {

std::string& origin_entry(const Bytes& contents) {
  static std::map<std::pair<uint64_t, uint64_t>, std::string> origins;
  return origins[{contents.hash(), contents.size()}];
}

}  // namespace

bool is_transient_path(const std::string& path) {
  if (path == "-" || path.starts_with("/dev/std") || path.starts_with("/dev/fd/") ||
      path.starts_with("/proc/")) {
    return true;
  }
  std::error_code none;
  return std::filesystem::is_other(path, none);
}

void note_origin(const Bytes& contents, const std::string& path) {
  std::string& origin = origin_entry(contents);
  if (!origin.empty() || is_transient_path(path)) return;
  std::error_code none;
  origin = std::filesystem::canonical(path, none).string();
  if (find_invalid_utf8(origin) != std::string::npos) origin.clear();
}

std::string origin_of(const Bytes& contents) { return origin_entry(contents); }

}  // namespace ordain
