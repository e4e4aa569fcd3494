#include "tools/programs/copy_pool.h"

#include <sys/resource.h>
#include <unistd.h>

#include <algorithm>
#include <filesystem>
#include <fstream>

#include "sim/core/machine_assert.h"
#include "sim/core/node_error.h"

namespace ordain::programs {
namespace {

uint64_t cgroup_limit(const std::string& name) {
  uint64_t limit = 0;
  return (std::ifstream("/sys/fs/cgroup/" + name) >> limit) ? limit : UINT64_MAX;
}

uint64_t count_open_descriptors() {
  std::error_code error;
  const std::filesystem::directory_iterator entries("/proc/self/fd", error);
  return error ? UINT64_MAX : std::distance(entries, {});
}

}  // namespace

// The rest is for the running programs, and for other jobs.
CopyLimits CopyLimits::of_this_host() {
  constexpr uint64_t kShare = 8, kShareOfDescriptors = 4;
  rlimit files{}, tasks{};
  getrlimit(RLIMIT_NOFILE, &files);
  getrlimit(RLIMIT_NPROC, &tasks);
  const uint64_t memory =
      std::min({static_cast<uint64_t>(sysconf(_SC_PHYS_PAGES) * sysconf(_SC_PAGESIZE)),
                cgroup_limit("memory.max"), cgroup_limit("memory/memory.limit_in_bytes")});
  const auto threads =
      std::min<uint64_t>({tasks.rlim_cur, cgroup_limit("pids.max"), cgroup_limit("pids/pids.max")});
  CopyLimits out;
  out.bytes = std::min(out.bytes, memory / kShare);
  out.threads = std::min(out.threads, threads / kShare);
  // The runner raises the soft limit.
  out.descriptors = std::min<uint64_t>(out.descriptors, files.rlim_max / kShareOfDescriptors);
  return out;
}

CopyPool::Handle CopyPool::keep_copy(Program& program, const runner::Footprint& size) {
  if (size.memory + size.files > limits_.bytes || size.threads > limits_.threads) return {};
  for (; !has_room_for(size); kept_.pop_front()) {
    if (kept_.empty()) return {};
  }
  const std::shared_ptr<Program> copy = try_to_copy(program);
  if (copy) kept_.push_back({copy, size});
  return copy;
}

std::unique_ptr<Program> CopyPool::resume(const Handle& handle) {
  const std::shared_ptr<Program> kept = handle.lock();
  return kept ? try_to_copy(*kept) : nullptr;
}

void CopyPool::mark_used(const Handle& handle) {
  const std::shared_ptr<Program> used = handle.lock();
  if (!used) return;
  const auto is_used = [&](const Kept& each) { return each.program == used; };
  kept_.splice(kept_.end(), kept_, std::find_if(kept_.begin(), kept_.end(), is_used));
}

void CopyPool::close() {
  kept_.clear();
  limits_.copies = 0;
}

bool CopyPool::has_room_for(const runner::Footprint& size) const {
  constexpr uint64_t kSpareDisk = 32 << 20, kShareOfDisk = 4;
  runner::Footprint all = size;
  for (const Kept& each : kept_) {
    all.memory += each.size.memory;
    all.files += each.size.files;
    all.threads += each.size.threads;
  }
  return kept_.size() < limits_.copies && all.memory + all.files <= limits_.bytes &&
         all.threads <= limits_.threads && kSpareDisk + kShareOfDisk * all.files < size.free_disk &&
         count_open_descriptors() < limits_.descriptors;
}

// A run needs no copies, so it must not fail because the host has no resources for one.
std::unique_ptr<Program> CopyPool::try_to_copy(Program& program) {
  try {
    return program.copy();
  } catch (const BrokenMachine&) {
    throw;
  } catch (const RunAborted&) {
    close();
    return nullptr;
  }
}

}  // namespace ordain::programs
