// Reports syncs, and the changes to a node's files that precede them.
#pragma once

#include <string>

#include "tools/programs/runner/call.h"

namespace ordain::runner {

// Returns the inner path for a real path or a descriptor's link, or "".
std::string path_in_folder(const Machine& machine, const std::string& real);
// Returns whether it leads into /dev/shm, which has no disk.
bool is_in_shared_memory(const Machine& machine, const std::string& real);

// What a sync covers. The default is that of fsync.
struct SyncScope {
  bool is_data_only = false;
  uint64_t begin = 0, end = UINT64_MAX;
};

// Handles a sync of the node's file or directory at the real path. Returns false if it fails.
bool sync_own_file(Call& call, const std::string& real, SyncScope scope = {});
// Does the same for an open file, and answers with `result` or EIO.
Outcome answer_after_sync(Call& call, const Descriptor& file, long result, SyncScope scope = {});
void sync_own_files(Machine& machine);

// Adds the stores to a mapped file to the folder's changes.
void report_stores(Machine& machine, uint64_t inode);

// Ends a step's output with the changes since the last sync.
void report_remaining_changes(Machine& machine);

}  // namespace ordain::runner
