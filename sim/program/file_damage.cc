#include "sim/program/file_damage.h"

#include <fnmatch.h>

#include <algorithm>
#include <iterator>
#include <map>

#include "sim/base/hash.h"
#include "sim/base/rng.h"
#include "sim/base/text.h"
#include "sim/core/volatile_paths.h"

namespace ordain::hosting {
namespace {

// Samples places in the file's data, because most of a preallocated log is zeros.
struct DamagedFile {
  std::string name;
  uint64_t inode;
  const FileContents& contents;
  uint64_t key;

  uint64_t sample(uint64_t number, uint64_t bound) const { return below(draw(key, number), bound); }

  PlannedDamage flip(uint64_t wanted) const {
    constexpr uint64_t kMostFlips = 4096;
    std::map<uint64_t, uint64_t> pages;  // their indexes, by the count of earlier data bytes
    uint64_t bytes = 0;
    for (const auto& [index, page] : contents.pages) {
      pages[bytes] = index;
      bytes += page.size();
    }
    // Each flip has a range of its own, so that none undoes another.
    const uint64_t flips = std::min({wanted, bytes, kMostFlips});
    PlannedDamage out;
    for (uint64_t i = 0; i < flips; ++i) {
      const uint64_t begin = bytes * i / flips, end = bytes * (i + 1) / flips;
      const uint64_t bit = 8 * begin + sample(i, 8 * (end - begin));
      const auto [earlier, index] = *std::prev(pages.upper_bound(bit / 8));
      const uint64_t at = bit / 8 - earlier;
      const auto flipped = static_cast<char>(contents.page(index)[at] ^ (1 << bit % 8));
      out.changes.push_back(
          {.inode = inode, .offset = index * FileContents::kPage + at, .data = {flipped}});
    }
    out.description = "flips " + (flips == 1 ? "a bit" : std::to_string(flips) + " bits") + " of " +
                      name + (flips == 1 ? " at byte " : " from byte ") +
                      std::to_string(out.changes.front().offset);
    return out;
  }

  PlannedDamage truncate(std::optional<uint32_t> bytes) const {
    constexpr uint64_t kShortCut = 64;
    const auto& [index, page] = *contents.pages.rbegin();
    const uint64_t end = index * FileContents::kPage + page.size();
    const uint64_t size =
        bytes ? contents.size - std::min<uint64_t>(*bytes, contents.size)
              : end - 1 - sample(1, sample(0, 2) == 0 ? end : std::min(end, kShortCut));
    return {{{.kind = FileChangeKind::resize, .inode = inode, .size = size}},
            "truncates " + name + " from " + std::to_string(contents.size) + " to " +
                std::to_string(size) + " bytes"};
  }
};

}  // namespace

bool matches_file_pattern(std::string_view pattern, std::string_view path) {
  std::string glob;
  for (const char c : pattern) glob += c == '[' ? "[[]" : std::string(1, c);  // not a set
  const auto matches = [&](std::string_view text) {
    return fnmatch(glob.c_str(), std::string(text).c_str(), FNM_NOESCAPE) == 0;
  };
  return matches(path) || matches(path.substr(path.rfind('/') + 1));
}

// The file with the lowest key is chosen, so that the choice survives the shrinking of a run.
PlannedDamage plan_damage(const FileDamage& damage, const FileImage& files,
                          const ProgramFiles& given) {
  std::optional<DamagedFile> chosen;
  for (const auto& [path, inode] : files.names) {
    const FileContents& contents = files.inodes.at(inode).contents;
    if (contents.pages.empty() || !matches_file_pattern(damage.file, path)) continue;
    if (is_shared_memory_path(path) || (damage.file == "*" && given.contains(path))) continue;
    const uint64_t key = derive_key(damage.seed.value_or(0), hash_bytes(path.data(), path.size()));
    if (!chosen || key < chosen->key)
      chosen.emplace(DamagedFile{shortened(path, 80), inode, contents, key});
  }
  if (!chosen) return {};
  return damage.kind == DamageKind::flip ? chosen->flip(damage.amount.value_or(1))
                                         : chosen->truncate(damage.amount);
}

}  // namespace ordain::hosting
