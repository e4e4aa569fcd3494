// Reports what becomes durable: as changes with ProgramStart::disk, and otherwise as whole images.
#pragma once

#include <string>

#include "tools/runner/machine.h"

namespace ordain::runner {

// Handles an fsync of the node's file or directory at the real path.
void sync_own_file(Machine& machine, const std::string& real);
void sync_own_files(Machine& machine);

// Adds the stores to a mapped file to the folder's changes.
void report_stores(Machine& machine, uint64_t inode);

// Ends a step's output with the changes since the last sync.
void report_remaining_changes(Machine& machine);
// Without ProgramStart::disk, reports the files that a kill leaves behind as if they were synced.
void report_files_at_kill(Machine& machine);

}  // namespace ordain::runner
