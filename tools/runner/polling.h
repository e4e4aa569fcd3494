// Calls that wait for files: read, poll, select and epoll_wait.
//
// The kernel gets such a call only when a file is ready, and therefore never blocks in it.
#pragma once

#include <vector>

#include "tools/runner/machine.h"

namespace ordain::runner {

// Polls the runner's copies of the files, so the thread need not run. An epoll instance loses no
// event by that. A closed descriptor counts as ready: the kernel then reports the error.
bool any_ready(const Process& process, std::vector<WatchedFile>& files);

}  // namespace ordain::runner
