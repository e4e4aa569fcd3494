// Makes reads, writes and syncs fail as the node's DiskErrors demand. The host's page cache decides
// what a failed sync means for the data.
#pragma once

#include "tools/programs/runner/call.h"

namespace ordain::runner {

void set_disk_errors(Machine& machine, const DiskErrors& errors);

// Returns the bytes by which the files can still grow, or nothing if the disk has no limit.
std::optional<uint64_t> measure_free_space(Machine& machine);
// Counts a statfs that shows little space as a failed call, because a program may stop for it.
void note_shown_space(Machine& machine, uint64_t free);

// A range of one of the node's regular files.
struct FileRange {
  const Descriptor& file;
  const Folder::Inode& inode;
  uint64_t offset = 0, size = 0;
};
// Returns how many bytes of a write the disk takes, or the negated errno.
long admit_write(Machine& machine, const FileRange& range);
// Returns whether the disk has room for an fallocate().
bool admit_allocation(Machine& machine, const FileRange& range);
// Returns whether it has a block for a new directory.
bool admit_directory(Machine& machine, const std::string& real);

// Decides whether a read of one of the node's regular files fails.
bool fails_read(Machine& machine, const Descriptor& file, const struct stat& status,
                uint64_t offset);

// Handles fsync. The sync of a directory can fail only if it has names to write. It then makes
// nothing durable, and can be repeated.
Outcome sync_unless_directory_fails(Call& call);
// Decides whether the sync that begins fails. If so, each open description of the file gets a
// pending error, as in Linux since 4.13.
bool fails_sync(Call& call, const std::string& real, const struct stat& file);
// Returns whether the description has a pending error, and clears it. It gets a remark if this sync
// has itself succeeded.
bool take_sync_error(Machine& machine, bool is_synced, const Descriptor& file);

// Answers with an injected error, which Call::answer() would take for one of the host's own disk.
Outcome answer_disk_error(Call& call, int error);

// Drops the pages of failed syncs from the cache, if the node's DiskErrors demand it.
void evict_unwritten_pages(Machine& machine);
// These notice that a program reads past the page cache, with O_DIRECT or POSIX_FADV_DONTNEED.
void note_cache_use(Call& call, const struct stat& opened, int flags);
void note_direct_use(Machine& machine, const std::string& real);
Outcome advise_on_file(Call& call);

}  // namespace ordain::runner
