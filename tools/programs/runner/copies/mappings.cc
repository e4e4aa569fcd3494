#include "tools/programs/runner/copies/mappings.h"

#include <fcntl.h>
#include <sys/mman.h>
#include <sys/syscall.h>

#include "tools/programs/runner/processes/layout.h"

namespace ordain::runner {
namespace {

// A comparison touches every page, including those that the program has never used.
constexpr uint64_t kMostComparedBytes = 64 * kMebibyte;
constexpr uint64_t kReadAndWrite = PROT_READ | PROT_WRITE;

// Writes only the pages that differ, so that the other pages still follow their file.
bool restore_pages(const MemoryRegion& region, const Tracee& from, Tracee& to) {
  const uint64_t size = region.end - region.begin;
  if (size > kMostComparedBytes) return false;
  std::string wanted(page_size(), '\0'), found = wanted;
  for (uint64_t at = region.begin; at < region.end; at += wanted.size()) {
    if (!to.read(at, found.data(), found.size())) break;  // the file ends here
    if (!from.read(at, wanted.data(), wanted.size())) return false;
    if (wanted != found && !to.write(at, wanted)) return false;
  }
  return to.call(SYS_mprotect, {region.begin, size, region.protection}) == 0;
}

bool map_anonymous_again(const MemoryRegion& region, Tracee& tracee) {
  return tracee.call(SYS_mmap, {region.begin, region.end - region.begin, kReadAndWrite,
                                MAP_SHARED | MAP_ANONYMOUS | MAP_FIXED, ~0UL, 0}) >= 0;
}

bool map_file_again(const MemoryRegion& region, const std::string& path, Tracee& tracee) {
  const auto open_as = [&](uint64_t mode) {
    return tracee.call(SYS_openat, {kWorkingDirectory, tracee.stage(path), mode});
  };
  long opened = region.is_shared ? open_as(O_RDWR) : -1;  // mprotect() may need write access
  if (opened < 0) opened = open_as(O_RDONLY);
  if (opened < 0) return false;
  const auto file = static_cast<uint64_t>(opened);
  const uint64_t flags = MAP_FIXED | (region.is_shared ? MAP_SHARED : MAP_PRIVATE);
  const long mapped = tracee.call(SYS_mmap, {region.begin, region.end - region.begin,
                                             region.is_shared ? region.protection : kReadAndWrite,
                                             flags, file, region.file_offset});
  tracee.call(SYS_close, {file});
  return mapped >= 0;
}

}  // namespace

bool replace_mappings(const Machine& original, Machine& copy) {
  if (!original.folder.exists() && !original.processes.at(original.first_id).shares_memory) {
    return true;
  }
  const Tracee& from = original.threads.at(original.first_id).tracee;
  Tracee& to = copy.threads.at(copy.first_id).tracee;
  for (const MemoryRegion& region : memory_regions(to)) {
    const std::optional<std::string> inner = original.folder.inner_path(region.name);
    const bool is_anonymous =
        region.name.starts_with("/dev/zero") || region.name.starts_with("[anon_shmem:");
    if (region.is_shared && is_anonymous) {
      if (!map_anonymous_again(region, to) || !restore_pages(region, from, to)) return false;
    } else if (inner && region.name.ends_with(" (deleted)")) {
      if (region.is_shared) return false;
    } else if (inner && (region.is_shared || region.protection != PROT_NONE)) {
      if (!map_file_again(region, copy.folder.real_path(*inner), to)) return false;
      if (!region.is_shared && !restore_pages(region, from, to)) return false;
    }
  }
  return true;
}

}  // namespace ordain::runner
