#include "tools/programs/runner/durability.h"

#include <sys/stat.h>

namespace ordain::runner {
namespace {

void report_sync(Machine& machine, ChangeLog& log, FileChange sync) {
  log.add(std::move(sync));
  machine.streams.add_changes(log.take());
}

}  // namespace

bool is_in_shared_memory(const Machine& machine, const std::string& real) {
  const std::string path = is_within(real, "/proc") ? link_target(real) : real;
  return is_within(machine.folder.inner_path(path).value_or(""), kInnerShm);
}

void sync_own_file(Machine& machine, const std::string& real) {
  if (is_in_shared_memory(machine, real)) return;
  ChangeLog& log = machine.folder.change_log();
  struct stat status {};
  stat(real.c_str(), &status);
  const uint64_t inode = machine.folder.number_of(status);
  if (log.is_mapped_writable(inode)) report_stores(machine, inode);
  report_sync(machine, log, {.kind = FileChangeKind::sync, .inode = inode});
}

void sync_own_files(Machine& machine) {
  ChangeLog& log = machine.folder.change_log();
  for (const uint64_t inode : log.watched(true)) report_stores(machine, inode);
  report_sync(machine, log, {.kind = FileChangeKind::sync_all});
}

void report_stores(Machine& machine, uint64_t inode) {
  ChangeLog& log = machine.folder.change_log();
  const size_t limit = machine.limits.disk_bytes_per_step;
  if (machine.disk_bytes_in_step > limit) return;
  machine.note_growth({.bytes = log.find_stores(inode, limit - machine.disk_bytes_in_step)});
}

// Stores are also reported now and then, so that a power loss may keep them.
void report_remaining_changes(Machine& machine) {
  constexpr int64_t kStoreInterval = 5 * kSecond;
  ChangeLog& log = machine.folder.change_log();
  if (machine.end > ProgramEnd::killed) return;
  if (machine.has_ended() || machine.clock.now >= machine.stores_reported_at + kStoreInterval) {
    machine.stores_reported_at = machine.clock.now;
    for (const uint64_t inode : log.watched(machine.has_ended())) report_stores(machine, inode);
  }
  machine.streams.add_changes(log.take());
}

}  // namespace ordain::runner
