#include "sim/platform/usable_memory.h"

#include <sys/resource.h>
#include <unistd.h>

#include <algorithm>

#include "sim/platform/platform.h"

namespace ordain::platform {
namespace {

uint64_t memory_of_all_processes() {
  uint64_t out = memory_limit().value_or(UINT64_MAX);
  const auto pages = ::sysconf(_SC_PHYS_PAGES);
  if (pages > 0) {
    out = std::min(out,
                   static_cast<uint64_t>(pages) * static_cast<uint64_t>(::sysconf(_SC_PAGESIZE)));
  }
  return out;
}

uint64_t find_usable_memory() {
  uint64_t out = memory_of_all_processes();
  for (const auto resource : {RLIMIT_AS, RLIMIT_DATA}) {
    rlimit limit{};
    if (::getrlimit(resource, &limit) == 0 && limit.rlim_cur != RLIM_INFINITY) {
      out = std::min<uint64_t>(out, limit.rlim_cur);
    }
  }
  return out;
}

}  // namespace

uint64_t usable_memory() {
  static const uint64_t bytes = find_usable_memory();
  return bytes;
}

unsigned usable_jobs(uint64_t memory_per_job) {
  const uint64_t fitting = memory_of_all_processes() / 8 * 7 / memory_per_job;
  return static_cast<unsigned>(std::clamp<uint64_t>(fitting, 1, usable_processors()));
}

}  // namespace ordain::platform
