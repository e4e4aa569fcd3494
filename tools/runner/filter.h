// The seccomp filters, which decide the system calls that stop a thread.
#pragma once

#include <linux/filter.h>

#include <vector>

namespace ordain::runner {

// Lets calls pass that do not wait, reveal nothing about the host and change nothing outside the
// process. Fails optional calls that every runtime can do without. Traces all others.
const std::vector<sock_filter>& main_filter(bool has_disk = false);

// Traces writes too. A process gets it when it first opens a file in its folder for writing.
const std::vector<sock_filter>& write_filter();

}  // namespace ordain::runner
