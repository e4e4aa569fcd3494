#include "tools/programs/clusters/builds/file_holes.h"

#include <fcntl.h>
#include <unistd.h>

#include <cerrno>
#include <filesystem>
#include <fstream>
#include <functional>

#include "sim/base/hash.h"
#include "sim/base/rng.h"
#include "sim/base/text.h"

namespace ordain::clusters {
namespace {

// Visits the aligned blocks that are not all zeros. Returns false on an error.
bool for_each_data_block(const std::string& path,
                         const std::function<void(off_t, const std::string&)>& visit) {
  constexpr off_t kBlock = 4096;
  const int file = open(path.c_str(), O_RDONLY | O_CLOEXEC);
  if (file < 0) return false;
  for (off_t at = 0; (at = lseek(file, at, SEEK_DATA)) >= 0; at += kBlock) {
    at -= at % kBlock;
    std::string block(kBlock, '\0');
    if (pread(file, block.data(), block.size(), at) < 0) break;
    if (block.find_first_not_of('\0') != block.npos) visit(at, block);
  }
  const bool is_at_end = errno == ENXIO;
  close(file);
  return is_at_end;
}

}  // namespace

bool is_mostly_holes(const struct stat& status) {
  constexpr int64_t kLeastSize = 1 << 24, kUnit = 512, kLeastRatio = 16;
  return status.st_size >= kLeastSize && status.st_blocks * kUnit < status.st_size / kLeastRatio;
}

std::string hash_of_sparse_file(const std::string& path) {
  std::error_code ignored;
  uint64_t hash = std::filesystem::file_size(path, ignored);
  const auto add = [&](off_t at, const std::string& block) {
    hash = mix64(hash + at) ^ hash_of(block);
  };
  return for_each_data_block(path, add) ? hex64(hash) : "";
}

void copy_with_holes(const std::string& from, const std::string& to) {
  struct stat status {};
  if (stat(from.c_str(), &status) != 0 || !is_mostly_holes(status)) {
    std::filesystem::copy_file(from, to);
    return;
  }
  std::ofstream out(to, std::ios::binary);
  const auto put = [&](off_t at, const std::string& block) { out.seekp(at) << block; };
  if (!for_each_data_block(from, put) || !out.flush())
    throw std::filesystem::filesystem_error("", from,
                                            std::error_code(errno, std::generic_category()));
  std::filesystem::resize_file(to, status.st_size);
}

}  // namespace ordain::clusters
