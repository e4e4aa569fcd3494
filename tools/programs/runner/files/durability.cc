#include "tools/programs/runner/files/durability.h"

#include <sys/stat.h>

#include "sim/base/quirks/program_host.h"
#include "tools/programs/runner/files/disk_errors.h"

namespace ordain::runner {
namespace {

void report_sync(Machine& machine, ChangeLog& log, FileChange sync) {
  log.add(std::move(sync));
  machine.streams.add_changes(log.take());
}

}  // namespace

std::string path_in_folder(const Machine& machine, const std::string& real) {
  const std::string path = is_within(real, "/proc") ? link_target(real) : real;
  return machine.folder.inner_path(path).value_or("");
}

bool is_in_shared_memory(const Machine& machine, const std::string& real) {
  return is_within(path_in_folder(machine, real), kInnerShm);
}

bool sync_own_file(Call& call, const std::string& real, SyncScope scope) {
  Machine& machine = call.machine;
  if (is_in_shared_memory(machine, real)) return true;
  ChangeLog& log = machine.folder.change_log();
  struct stat status {};
  stat(real.c_str(), &status);
  const uint64_t inode = machine.folder.number_of(status);
  if (log.is_mapped_writable(inode)) report_stores(machine, inode);
  const bool fails = fails_sync(call, real, status);
  // A mapped file keeps its data, because the runner would not see a store that repeats it.
  const bool loses_data = fails && !log.is_mapped_writable(inode);
  if (machine.has(quirk::syncs_commit_everything)) scope = {};
  report_sync(machine, log,
              {.kind = loses_data ? FileChangeKind::failed_sync : FileChangeKind::sync,
               .mode = scope.is_data_only ? FileChange::kDataOnly : 0,
               .inode = inode,
               .offset = scope.begin,
               .end = scope.end});
  return !fails;
}

Outcome answer_after_sync(Call& call, const Descriptor& file, long result, SyncScope scope) {
  const bool is_synced = sync_own_file(call, file.link(), scope);
  const bool has_error =
      call.machine.disk.has_failed && take_sync_error(call.machine, is_synced, file);
  call.tracee.skip_call(is_synced && !has_error ? result : -EIO);
  return Outcome::resume;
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
